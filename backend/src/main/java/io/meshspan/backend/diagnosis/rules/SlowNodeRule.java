package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.MILLI;
import static io.meshspan.backend.diagnosis.rules.Times.NEVER;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.Evidence;
import io.meshspan.backend.diagnosis.finding.FindingKind;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds a node on which an operation is slower than on the others now, and than on itself before.
 * It takes several slow operations in a row: a busy machine does not slow all of them.
 */
final class SlowNodeRule implements Rule {
  private static final long MIN_EXCESS = 50 * MILLI;

  /** One operation is enough if it is rare and this much too slow. */
  private static final long MIN_EXCESS_OF_ONE = 2 * SECOND;

  private static final long RARE = 5 * SECOND;
  private static final int MAX_TRACES = 4;

  private final FindingLog log;
  private final FindingKind kind;
  private final Evidence evidence;
  private final Patience patience;
  private final Map<Node, Timings> byNode = new HashMap<>();

  /** How much evidence a finding needs. */
  enum Patience {
    /** The operation always does about the same work. */
    SHORT(4),
    /** Nothing is known about the operation. */
    LONG(8);

    final int streak;

    Patience(int streak) {
      this.streak = streak;
    }
  }

  private static final class Timings {
    final Samples usual = new Samples(128);
    final Samples latest = new Samples(8);
    final List<TraceId> traces = new ArrayList<>();

    /** Updated with each evaluation. */
    long slowAbove = Long.MAX_VALUE;

    long median;
    long lastAt = NEVER;
    long interval;
    int streak;
    long fastestSlow;
    long since;
    long firstStart;
    long lastStart;
    boolean hasNew;

    /** Slow in an earlier run of the backend, so that only the others tell what is usual. */
    boolean isSuspect;
  }

  SlowNodeRule(FindingLog log, FindingKind kind, Evidence evidence, Patience patience) {
    this.patience = patience;
    this.log = log;
    this.kind = kind;
    this.evidence = evidence;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(evidence.span(), this::onSpan);
  }

  void onSpan(Span span, Node node, long now) {
    double value =
        evidence.slow().equals("duration")
            ? span.durationNanos()
            : Attributes.number(span, evidence.slow()) * SECOND;
    if (!evidence.hasKindOf(span)
        || !(value >= 0 && value < 3_600.0 * SECOND)
        || !node.isSettled(now)) {
      return;
    }
    long nanos = (long) value;
    Timings own = byNode.get(node);
    if (own == null) {
      own = new Timings();
      own.isSuspect = log.isOpen(kind.name(), List.of(node.name));
      byNode.put(node, own);
    }
    own.interval = now - own.lastAt;
    own.lastAt = now;
    own.hasNew = true;
    own.latest.add(nanos);
    if (own.isSuspect && own.slowAbove == Long.MAX_VALUE) {
      return;
    }
    if (nanos <= own.slowAbove) {
      own.usual.add(nanos);
      own.streak = 0;
      own.traces.clear();
      return;
    }
    if (own.streak++ == 0) {
      own.since = now - nanos;
      own.firstStart = span.startEpochNanos();
      own.fastestSlow = nanos;
    }
    own.lastStart = span.startEpochNanos();
    own.fastestSlow = Math.min(own.fastestSlow, nanos);
    if (own.traces.size() < MAX_TRACES) {
      own.traces.add(span.traceId());
    }
  }

  @Override
  public void evaluate(long now) {
    byNode.keySet().removeIf(node -> node.isRetired);
    for (Timings each : byNode.values()) {
      if (each.hasNew) {
        each.median = each.latest.quantile(0.5);
        if (each.usual.size() >= 2) {
          each.slowAbove = 2 * each.usual.quantile(0.75) + MIN_EXCESS;
        } else if (each.isSuspect) {
          byNode.values().stream()
              .filter(other -> !other.isSuspect)
              .mapToLong(other -> other.slowAbove)
              .min()
              .ifPresent(limit -> each.slowAbove = limit);
        }
      }
    }
    byNode.forEach(
        (node, own) -> {
          if (own.hasNew && own.streak > 0) {
            judge(node, own, now);
          }
          own.hasNew = false;
        });
  }

  /** Whether no node has performed the operation for minutes. */
  boolean isIdle(long now) {
    return byNode.values().stream().allMatch(each -> now - each.lastAt > 300 * SECOND);
  }

  private void judge(Node node, Timings own, long now) {
    long[] others =
        byNode.entrySet().stream()
            .filter(
                each -> !each.getKey().equals(node) && now - each.getValue().lastAt < 60 * SECOND)
            .mapToLong(
                each ->
                    each.getValue().streak > 0
                        ? each.getValue().fastestSlow
                        : each.getValue().median)
            .sorted()
            .toArray();
    if (others.length == 0 || node.resumedAt > own.since) {
      return;
    }
    long peers = others[others.length / 2];
    long excess = own.fastestSlow - 2 * peers;
    boolean isStreak =
        own.streak >= patience.streak && own.lastStart - own.firstStart > 1_500 * MILLI;
    if (isStreak
        ? excess > MIN_EXCESS
        : patience == Patience.SHORT && own.interval > RARE && excess > MIN_EXCESS_OF_ONE) {
      Map<String, String> values =
          Map.of(
              "subject",
              node.name,
              "value",
              Times.text(own.fastestSlow),
              "others",
              Times.text(peers));
      log.report(
          new Report(
              kind.name(),
              List.of(node.name),
              own.since,
              isStreak ? Confidence.VERY_LIKELY : Confidence.LIKELY,
              DeclaredRule.fill(kind.sentence(), key -> values.getOrDefault(key, "{" + key + "}")),
              own.traces),
          now);
    }
  }
}
