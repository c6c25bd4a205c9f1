package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CounterReport;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's counters that have left their past, and its routine readings beside those of its peers.
 */
final class CounterClues implements ClueSource {
  private static final int MAX_COUNTERS = 60;

  /** Data that will hold less in an hour fills no disk. */
  private static final double MIN_BYTES = 2e8;

  /** A server may take a minute to start, and its clients another to begin their work. */
  private static final long WARM_UP = 2 * MINUTE;

  private final NodeEvidence node;
  private final BoundedMap<String, WatchedCounter> unusual;

  /** By name: the largest subject may be another one on each node. */
  private final BoundedMap<String, WatchedCounter> latest;

  /** By name, the latest reading that did not stand out. It outlives the process. */
  private final BoundedMap<String, WatchedCounter> routine;

  /**
   * By name, the level that a counter without a profile reached as its process took up its work.
   * The agent's baseline is 0 then, and again after a short outage of a young process.
   */
  private final BoundedMap<String, WatchedCounter> initial;

  CounterClues(NodeEvidence node) {
    this.node = node;
    unusual = newMap(node);
    latest = newMap(node);
    routine = newMap(node);
    initial = newMap(node);
  }

  private static BoundedMap<String, WatchedCounter> newMap(NodeEvidence node) {
    return node.newMap(MAX_COUNTERS, each -> each.report().lastAt(), WatchedCounter::importance);
  }

  @Override
  public void add(Span span, SpanRef ref, long at, Reporter reporter) {
    if (!span.name().equals(SpanNames.RUNTIME_COUNTER)) {
      return;
    }
    CounterReport report = CounterReport.read(at, SpanFields.of(span));
    if (!Double.isFinite(report.value())) {
      return;
    }
    if (!report.role().isEmpty()) {
      latest.put(
          report.name(), WatchedCounter.after(latest.get(report.name()), node, report, ref), at);
    }
    if (report.standsOut()) {
      if (report.usual() == 0
          && at < node.startedAt() + WARM_UP
          && !SpanFields.of(span).text(AttributeNames.RUNTIME_COUNTER_DECLARED).equals("true")) {
        initial.put(report.name(), WatchedCounter.after(null, node, report, ref), at);
      }
      WatchedCounter earlier = unusual.get(WatchedCounter.idOf(report));
      if (earlier != null && report.since() > earlier.report().lastAt()) {
        earlier.learn(reporter);
      }
      WatchedCounter counter = WatchedCounter.after(earlier, node, report, ref);
      unusual.put(WatchedCounter.idOf(report), counter.withPeakOf(latest.get(report.name())), at);
    } else if (!(report.value() > WatchedCounter.FACTOR * report.usual())) {
      // The first reading of a flood does not stand out yet, but it is no routine either.
      routine.put(report.name(), WatchedCounter.after(null, node, report, ref), at);
    }
  }

  @Override
  public List<Clue> clues(Reporter reporter, long time) {
    List<Clue> clues = new ArrayList<>();
    for (WatchedCounter each : List.copyOf(unusual.values())) {
      if (time - each.report().lastAt() > NodeEvidence.RETENTION) {
        each.learn(reporter);
        unusual.remove(WatchedCounter.idOf(each.report()));
      } else {
        clues.add(each.unusual(reporter, time));
      }
    }
    latest.values().removeIf(each -> !each.report().goesOnAt(time));
    for (WatchedCounter each : latest.values()) {
      CounterReport report = each.report();
      if (has(WatchedCounter.idOf(report), time - MINUTE)) {
        continue;
      }
      if (each.goesOnAlerting(KindNames.DEGRADED_SERVER)
          || each.goesOnAlerting(KindNames.UNUSUAL_COUNTER)) {
        clues.removeIf(old -> old.id().equals(WatchedCounter.idOf(report)));
        clues.add(each.unusual(reporter, time));
      } else if (each.is(EnumValues.RUNTIME_COUNTER_ROLE_SPACE)
          && (double) report.size() + 3600 * report.value() > MIN_BYTES) {
        clues.add(each.largest(time));
      } else if (report.value() >= report.threshold() && node.isRunningSince(report.lastAt())) {
        highestOfPeers(each)
            .filter(peers -> report.value() > WatchedCounter.FACTOR * peers)
            .ifPresent(peers -> clues.add(each.abovePeers(peers, reporter, time)));
      }
    }
    return clues;
  }

  /** Whether a node of the service has had about this much as a matter of routine. */
  boolean isRoutineInService(CounterReport report) {
    return node.service().nodes().stream()
        .map(each -> each.counters().routine.get(report.name()))
        .anyMatch(each -> each != null && each.report().value() > report.value() / 3);
  }

  /** Whether it is near the level that a node of the service has had from its start. */
  boolean isInitialLevelInService(CounterReport report) {
    return node.service().nodes().stream()
        .map(each -> each.counters().initial.get(report.name()))
        .anyMatch(
            each -> each != null && report.value() < WatchedCounter.FACTOR * each.report().value());
  }

  /** Empty without two peers to compare with. A node does not report what it has not counted. */
  private Optional<Double> highestOfPeers(WatchedCounter own) {
    List<Double> values = new ArrayList<>();
    for (NodeEvidence peer : node.service().nodes()) {
      WatchedCounter same = peer.counters().latest.get(own.report().name());
      boolean hasNone =
          own.is(EnumValues.RUNTIME_COUNTER_ROLE_ERRORS) && peer.counters().latest.size() > 0;
      if (!peer.equals(node) && !peer.isAway() && !peer.isWatched() && (same != null || hasNone)) {
        values.add(same == null ? 0 : same.report().value());
      }
    }
    return values.size() < 2 ? Optional.empty() : values.stream().max(Double::compare);
  }

  @Override
  public boolean has(String id, long since) {
    return unusual.get(id) != null && unusual.get(id).report().lastAt() >= since;
  }
}
