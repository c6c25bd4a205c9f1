package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The facts that cannot be read, each with a sentence for "Not watched". */
final class Gaps {
  /** Single calls fail whenever a leader moves or a topic is deleted. */
  private static final int USUAL_FAILURES = 2;

  /** Longer than the time between two readings of a fact. */
  private static final long KEPT = 90 * SECOND;

  private record Gap(String sentence, long at) {}

  private final Function<Throwable, String> explain;
  private final LongSupplier clock;
  private final Map<Fact, Gap> gaps = new EnumMap<>(Fact.class);
  private final Map<Fact, Integer> failures = new EnumMap<>(Fact.class);
  private final Set<Fact> hidden = EnumSet.noneOf(Fact.class);

  Gaps(Function<Throwable, String> explain, LongSupplier clock) {
    this.explain = explain;
    this.clock = clock;
  }

  void succeeded(Fact fact) {
    if (hidden.remove(fact)) {
      gaps.remove(fact);
    }
    failures.remove(fact);
  }

  void failed(Fact fact, Throwable failure, boolean isWhole) {
    String start = fact.title + (isWhole ? " are not watched: " : " are only partly watched: ");
    if (failure instanceof AuthorizationException) {
      add(fact, start + "the right " + fact.right + " is missing.");
    } else if (failure instanceof UnsupportedVersionException) {
      add(fact, start + "the cluster does not support the request.");
    } else if (fact != Fact.BROKERS // the status names brokers that do not answer
        && failures.merge(fact, 1, Integer::sum) > USUAL_FAILURES) {
      add(fact, start + explain.apply(failure) + ".");
    }
  }

  /** Kafka leaves out of a list what a client may not describe, and gives no error. */
  void mayBeHidden(Fact fact, String observation) {
    hidden.add(fact);
    add(fact, observation + "; the right " + fact.right + " may be missing.");
  }

  void add(Fact fact, String sentence) {
    gaps.put(fact, new Gap(sentence, clock.getAsLong()));
  }

  List<String> sentences() {
    gaps.values().removeIf(each -> clock.getAsLong() - each.at() > KEPT);
    return gaps.values().stream().map(Gap::sentence).toList();
  }
}
