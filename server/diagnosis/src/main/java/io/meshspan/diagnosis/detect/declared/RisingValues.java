package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks {@code never_decreases}. It compares only the spans of one node, by that node's clock. */
final class RisingValues implements Comparison {
  /** If a node's old process still runs, its next spans arrive within two batches. */
  static final long RESTART_CONFIRMED_AFTER = 10 * SECOND;

  /** Late spans may show for this long that the group has outlived the restart. */
  private static final long CONFIRMATION = MINUTE;

  private final String kind;
  private final Invariant invariant;
  private final BoundedMap<NodeKey, Peak> peaks;
  private final Map<Node, Violation> pending = new LinkedHashMap<>();

  private record NodeKey(Key key, Node node) {}

  /** The first span of a process with its highest value. */
  private static final class Peak {
    ReportedValue value;
    double number;
    long usedAt;
  }

  RisingValues(String kind, Invariant invariant, int maxKeys, Runnable onDropped) {
    this.kind = kind;
    this.invariant = invariant;
    this.peaks = new BoundedMap<>(maxKeys, each -> each.usedAt, onDropped);
  }

  @Override
  public void add(Key key, ReportedValue value, SpanReport report) {
    double number = Attributes.number(report.get(invariant.attribute()));
    if (Double.isNaN(number)) {
      return;
    }
    Peak peak = peaks.getOrAdd(new NodeKey(key, value.node()), any -> new Peak(), value.at());
    peak.usedAt = value.at();
    ReportedValue earlier = peak.value;
    if (earlier != null) {
      boolean isSameProcess = isSameProcess(earlier, value);
      // Spans that overlap have no order, and those of a replaced process are late.
      if (report.span().startEpochNanos() <= earlier.end()
          || value.sender().run.hasBegunBefore(earlier.sender().run)
          || (isSameProcess && number == peak.number)) {
        return;
      }
      if (number < peak.number && (isSameProcess || invariant.isDurable())) {
        FindingKey finding = value.node().findingKey(kind);
        List<ReportedValue> both = List.of(earlier, value);
        pending.putIfAbsent(
            value.node(),
            new Violation(finding, key.group(), both, report, value.end(), value.end(), true));
      }
    }
    peak.value = value;
    peak.number = number;
  }

  /** A learner may have reported a value before it knew the members. */
  @Override
  public void addNone(Key key, ComparedProcess sender, long end) {
    if (sender.isOutsider) {
      peaks.remove(new NodeKey(key, sender.run.node()));
    }
  }

  private static boolean isSameProcess(ReportedValue earlier, ReportedValue later) {
    return earlier.sender().equals(later.sender())
        && !later.sender().run.hasRestartedSince(earlier.end());
  }

  @Override
  public List<Violation> violations(long now) {
    List<Violation> confirmed = new ArrayList<>(pending.values());
    confirmed.removeIf(each -> !isConfirmed(each, now));
    pending
        .values()
        .removeIf(each -> confirmed.contains(each) || now - each.example().at() > CONFIRMATION);
    return confirmed;
  }

  private boolean isConfirmed(Violation violation, long now) {
    ReportedValue earlier = violation.values().get(0);
    ReportedValue later = violation.values().get(1);
    ProcessRun old = earlier.sender().run;
    ProcessRun next = later.sender().run;
    return isSameProcess(earlier, later)
        || (invariant.isDurable()
            && now - later.at() >= RESTART_CONFIRMED_AFTER
            && (old.equals(next) || !old.overlaps(next))
            && violation.group().isContinuous(earlier, later));
  }
}
