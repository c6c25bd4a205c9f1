package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The facts that cannot be read, each with a sentence for "Not watched". */
final class Gaps {
  /** Longer than the time between two readings of a fact. */
  private static final long KEPT = 90 * SECOND;

  private record Observation(String sentence, long at) {}

  private final Function<Throwable, String> explain;
  private final LongSupplier clock;
  private final Map<Fact, Observation> observations = new EnumMap<>(Fact.class);
  private final Map<Fact, Map<Object, FailedRead>> failures = new EnumMap<>(Fact.class);

  Gaps(Function<Throwable, String> explain, LongSupplier clock) {
    this.explain = explain;
    this.clock = clock;
    Stream.of(Fact.values()).forEach(each -> failures.put(each, new LinkedHashMap<>()));
  }

  void succeeded(Fact fact, Object key) {
    failures.get(fact).remove(key);
  }

  /** A key that is an integer is a broker's ID. */
  void failed(Fact fact, Object key, Throwable cause, boolean isWhole) {
    FailedRead read = failures.get(fact).computeIfAbsent(key, any -> new FailedRead());
    read.isWhole = isWhole;
    read.add(fact, cause, clock.getAsLong());
  }

  /** Returns false during the backoff after a failure, and then keeps the gap open. */
  boolean mayAsk(Fact fact, Object key) {
    FailedRead read = failures.get(fact).get(key);
    if (read == null) {
      return true;
    }
    read.neededAt = clock.getAsLong();
    return read.isDue(read.neededAt);
  }

  /** Why the last attempt has failed, if it has. */
  Optional<Throwable> causeOf(Fact fact, Object key) {
    return Optional.ofNullable(failures.get(fact).get(key)).map(each -> each.cause);
  }

  /** Makes each present failure a gap, without waiting for it to repeat. */
  void confirmAll() {
    failures.values().forEach(byKey -> byKey.values().forEach(each -> each.isGap = true));
  }

  /**
   * Kafka leaves out of a list what a client may not describe, and gives no error.
   *
   * @param observation empty if the list has what was expected
   */
  void mayBeHidden(Fact fact, Optional<String> observation) {
    observations.remove(fact);
    observation.ifPresent(
        text -> add(fact, text + "; the right " + fact.right + " may be missing."));
  }

  void add(Fact fact, String sentence) {
    observations.put(fact, new Observation(sentence, clock.getAsLong()));
  }

  /** The sentences of each fact that has a gap. */
  Map<Fact, List<String>> sentences() {
    long now = clock.getAsLong();
    observations.values().removeIf(each -> now - each.at() > KEPT);
    failures.values().forEach(byKey -> byKey.values().removeIf(each -> now - each.neededAt > KEPT));
    Map<Fact, List<String>> all = new EnumMap<>(Fact.class);
    for (Fact fact : Fact.values()) {
      List<String> own =
          Stream.concat(
                  describe(fact),
                  Stream.ofNullable(observations.get(fact)).map(Observation::sentence))
              .toList();
      if (!own.isEmpty()) {
        all.put(fact, own);
      }
    }
    return all;
  }

  /** One sentence for each type of failure. */
  private Stream<String> describe(Fact fact) {
    Map<Class<?>, List<Object>> keys = new LinkedHashMap<>();
    failures
        .get(fact)
        .forEach(
            (key, read) -> {
              if (read.isGap && !fact.hasOtherSource()) {
                keys.computeIfAbsent(read.cause.getClass(), any -> new ArrayList<>()).add(key);
              }
            });
    return keys.values().stream().map(each -> describe(fact, each)).distinct();
  }

  private String describe(Fact fact, List<Object> keys) {
    FailedRead read = failures.get(fact).get(keys.get(0));
    String others = keys.size() > 1 ? " and others" : "";
    String extent = read.isWhole ? "not watched" : "only partly watched";
    if (fact == Fact.MEMBERS && namedGroup().filter(keys.get(0)::equals).isPresent()) {
      extent = "not watched for " + ClientNames.clean(keys.get(0).toString()) + others;
    } else if (!read.isWhole && keys.get(0) instanceof Integer broker) {
      extent = "not watched on " + BrokerSpans.nameOf(broker) + others;
    }
    return fact.title + " are " + extent + ": " + reason(fact, read.cause) + ".";
  }

  /** The group that a sentence names: the first whose description is malformed. */
  Optional<String> namedGroup() {
    return failures.get(Fact.MEMBERS).entrySet().stream()
        .filter(each -> each.getValue().isGap && FailedRead.isMalformed(each.getValue().cause))
        .map(each -> each.getKey().toString())
        .findFirst();
  }

  private String reason(Fact fact, Throwable cause) {
    if (cause instanceof AuthorizationException) {
      return "the right " + fact.right + " is missing";
    } else if (cause instanceof UnsupportedVersionException) {
      return "the cluster does not support the request";
    } else if (cause instanceof TimeoutException) {
      return fact == Fact.GROUPS
          ? "the coordinator is loading or does not answer"
          : "the request times out";
    }
    return explain.apply(cause);
  }
}
