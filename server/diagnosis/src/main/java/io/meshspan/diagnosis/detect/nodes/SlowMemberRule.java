package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.SpanRule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.RaftStatuses;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds a member on which an operation from the registry is slower than on its peers and than in
 * its own past. It needs several slow operations in a row, because a busy machine slows only some.
 */
public final class SlowMemberRule implements SpanRule {
  /** A short streak is enough, because such an operation always does about the same work. */
  private static final int MIN_STREAK = 4;

  /** A single operation is enough if the operation is rare and exceeds the limit by this much. */
  private static final long MIN_EXCESS_OF_ONE = 2 * SECOND;

  private static final long RARE = 5 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final FindingKind kind;
  private final Evidence evidence;
  private final boolean readsDuration;
  private final Map<MeshId, PeerComparison> byMesh = new HashMap<>();
  private final Map<Node, OperationTimings> byNode = new HashMap<>();
  private final Set<OperationTimings> slow = new LinkedHashSet<>();
  private long cleanedAt;

  public SlowMemberRule(Nodes nodes, Reporter reporter, FindingKind kind, Evidence evidence) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.kind = kind;
    this.evidence = evidence;
    this.readsDuration = evidence.slow().equals("duration");
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(evidence.span(), this);
  }

  @Override
  public void on(Span span, Node node, long now) {
    if (!evidence.hasKindOf(span) || !node.isPastStartup(now) || RaftStatuses.reportsStatus(span)) {
      return;
    }
    double value =
        readsDuration
            ? (double) span.durationNanos()
            : Attributes.number(span, evidence.slow()) * SECOND;
    if (!(value >= 0 && value < 3_600.0 * SECOND)) {
      return;
    }
    OperationTimings own = byNode.get(node);
    if (own == null) {
      own =
          byMesh
              .computeIfAbsent(node.mesh(), any -> new PeerComparison(evidence.span()))
              .add(node, reporter.find(node.findingKey(kind.name())), now);
      byNode.put(node, own);
    }
    if (own.operation.prepare(own) && own.add(span, (long) value, minSlowdown(), now)) {
      slow.add(own);
    }
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    slow.stream().filter(own -> own.streak > 0).forEach(own -> compare(own, now));
    slow.clear();
    reporter.verify(kind.name(), evidence.span(), open -> healthOf(open, now), now);
    if (now - cleanedAt > MINUTE) {
      cleanedAt = now;
      forget(Node::isRetired);
    }
  }

  private Health healthOf(FindingReport open, long now) {
    return nodes.healthOf(
        open, node -> PeerComparison.healthOf(open, any -> byNode.get(node), now), now);
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    forget(node -> node.findingKey(kind.name()).equals(accepted.findingKey()));
  }

  private void forget(Predicate<Node> isChosen) {
    byNode.values().stream()
        .filter(each -> isChosen.test(each.node))
        .forEach(each -> each.operation.remove(each));
    byNode.keySet().removeIf(isChosen);
    byMesh.values().removeIf(PeerComparison::isEmpty);
  }

  private void compare(OperationTimings own, long now) {
    OptionalLong peers = own.operation.ofPeers(own, Long.MIN_VALUE, now);
    if (peers.isEmpty()) {
      return;
    }
    long excess = own.fastestSlow - 2 * peers.getAsLong();
    // The slower it is, the fewer operations it takes to be sure.
    int minStreak = excess > MIN_EXCESS_OF_ONE / 2 ? 2 : MIN_STREAK;
    boolean isStreak = own.isReported || (own.streak >= minStreak && PeerComparison.lasts(own));
    boolean wasFrozen = own.node.missingAt() > now - own.fastestSlow - SECOND;
    if (isStreak
        ? excess > minSlowdown()
        : own.interval > RARE && excess > MIN_EXCESS_OF_ONE && !wasFrozen) {
      own.isReported = isStreak;
      Confidence confidence = isStreak ? Confidence.VERY_LIKELY : Confidence.LIKELY;
      own.operation.report(
          own, peers.getAsLong(), kind.name(), evidence.sentence(), confidence, reporter, now);
    }
  }

  private long minSlowdown() {
    return reporter.settings().minSlowdown().toNanos();
  }
}
