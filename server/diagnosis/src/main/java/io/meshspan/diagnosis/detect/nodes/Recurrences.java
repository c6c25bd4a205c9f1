package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeActivity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports crashes and pauses that are over. If they recur, their finding stays open until the node
 * has run steadily for a while, so that it does not flap.
 */
final class Recurrences {
  /** Two restarts may be two deployments. */
  static final int MIN_LOOP = 3;

  /** Kubernetes waits up to five minutes before it restarts a container that keeps crashing. */
  private static final long LOOP = 6 * MINUTE;

  private final Reporter reporter;
  private final Map<FindingKey, Series> byKey = new HashMap<>();

  /** The crashes, or the pauses, of one node. Only {@code lastAt} is by the backend's clock. */
  record Series(int count, long from, long until, long lastAt) {}

  Recurrences(Reporter reporter) {
    this.reporter = reporter;
  }

  /** Counts an absence, unless it overlaps the last one. */
  Series add(FindingKey key, long since, long until, long now) {
    return byKey.merge(
        key,
        new Series(1, since, until, now),
        (old, one) ->
            new Series(old.count() + (since < old.until() ? 0 : 1), old.from(), until, now));
  }

  void forget(FindingKey key) {
    byKey.remove(key);
  }

  void report(Detection over, long hold, long now) {
    report(over, add(over.findingKey(), over.since(), over.lastSeen(), now), hold, now);
  }

  /** Without a hold time, the finding of a single absence is resolved at once. */
  void report(Detection over, Series series, long hold, long now) {
    FindingKey key = over.findingKey();
    if (series.count() == 1) {
      reporter.report(over, hold, now);
      if (hold == 0) {
        resolveIfSingle(key, now);
      }
      return;
    }
    long interval = (series.until() - series.from()) / (series.count() - 1);
    long ofLoop = key.kind().equals(Absence.KILL) ? LOOP : Math.min(LOOP, 2 * interval);
    long least =
        reporter.find(key).filter(Recurrences::isSeries).map(Recurrences::uptimeOf).orElse(MINUTE);
    long uptime = Math.max(least, series.count() < MIN_LOOP ? 0 : ofLoop);
    Criterion steady = Criterion.of(key.subjects().get(0).text(), "uptime", uptime);
    reporter.report(over.with(List.of(steady)), 2 * uptime, now);
  }

  /** Resolves the finding about a node that is back, unless it is about a series. */
  void resolveIfSingle(FindingKey key, long now) {
    if (reporter.find(key).filter(Recurrences::isSeries).isEmpty()) {
      reporter.answer(key, Health.recovered(now), now);
    }
  }

  static boolean isSeries(FindingReport open) {
    return !open.criteria().isEmpty();
  }

  private static long uptimeOf(FindingReport series) {
    return series.criteria().get(0).number();
  }

  /** A series has ended once the node has been seen running for as long as its finding asks. */
  Health healthOf(FindingReport series, Node node) {
    Series known = byKey.get(series.findingKey());
    NodeActivity activity = node.activity();
    long uptime =
        activity.lastSeenAt() - Math.max(node.steadyAt(), known == null ? NEVER : known.lastAt());
    return uptime > uptimeOf(series) ? Health.recovered(activity.lastSeenAt()) : Health.UNKNOWN;
  }

  void expire(long now) {
    byKey.values().removeIf(series -> now - series.lastAt() > 2 * LOOP);
  }
}
