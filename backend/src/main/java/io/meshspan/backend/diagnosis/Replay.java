package io.meshspan.backend.diagnosis;

import io.meshspan.backend.diagnosis.finding.Finding;
import io.meshspan.backend.diagnosis.finding.FindingKinds;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.rules.Rules;
import io.meshspan.backend.query.names.ConventionRegistry;
import io.meshspan.store.Resource;
import io.meshspan.store.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The diagnosis of recorded spans, as if each had arrived just after its end. Not thread-safe. */
public final class Replay {
  /** Nothing changes any more after so long without spans. */
  private static final long IDLE = Duration.ofMinutes(2).toNanos();

  private final FindingLog log;
  private final Rules rules;
  private final List<Span> spans = new ArrayList<>();
  private final Map<Resource, Resource> resources = new HashMap<>();

  /** With the findings of this build's registry. */
  public Replay() {
    this(FindingKinds.of(ConventionRegistry.read()));
  }

  Replay(FindingKinds kinds) {
    log = new FindingLog(kinds);
    rules = new Rules(kinds, log);
  }

  /** Adds a span, in any order. */
  public void add(Span span) {
    spans.add(rules.reduce(span, resources.computeIfAbsent(span.resource(), same -> same)));
  }

  public int size() {
    return spans.size();
  }

  /** Runs the diagnosis, once. Findings that last to the end of the recording stay open. */
  public List<Finding> run() {
    return runAfter(List.of());
  }

  /** Runs like a backend that starts with stored findings. */
  List<Finding> runAfter(List<Finding> stored) {
    spans.sort(
        Comparator.comparingLong(Span::endEpochNanos)
            .thenComparingLong(span -> span.spanId().bits()));
    long step = Rules.INTERVAL.toNanos();
    long now = spans.isEmpty() ? 0 : Math.min(spans.get(0).endEpochNanos(), Long.MAX_VALUE / 2);
    log.restore(stored, now, now);
    rules.restore(log.open(), now);
    Span previous = null;
    for (Span span : spans) {
      if (previous != null
          && previous.spanId().equals(span.spanId())
          && previous.identity().equals(span.identity())) {
        continue; // files may overlap
      }
      long end = Math.min(span.endEpochNanos(), Long.MAX_VALUE / 2);
      for (long idleAt = now + IDLE; now < end; now = now < idleAt ? now + step : end) {
        evaluate(now);
      }
      rules.observe(List.of(span), now);
      previous = span;
    }
    evaluate(now);
    return log.findings();
  }

  private void evaluate(long now) {
    rules.evaluate(now);
    var unused = log.settle(now);
  }
}
