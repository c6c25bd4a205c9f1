package io.meshspan.diagnosis.detect.links;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.ContactFailure;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeActivity;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds links whose ends report them as down, lossy or slow: {@code cut}, {@code drop}, {@code
 * delay}.
 */
public final class LinkStateRule implements Rule {
  private static final Map<String, String> KINDS =
      Map.of(
          EnumValues.MESH_LINK_STATE_DOWN,
          KindNames.CUT,
          EnumValues.MESH_LINK_STATE_LOSSY,
          KindNames.DROP,
          EnumValues.MESH_LINK_STATE_SLOW,
          KindNames.DELAY);

  /** How long to wait in case one of the two nodes has died. */
  private static final long CONFIRMATION = SECOND;

  /** How long to wait for a partition, a frozen node, or the other end's report. */
  private static final long HOLD_BACK = 8 * SECOND;

  /** The time that a link needs to recover after the fault of a node. */
  private static final long RECOVERY = 10 * SECOND;

  /** A link that has timed out was down for at least this long before. */
  private static final long MIN_TIMEOUT = 2 * SECOND;

  /** How long a report counts if a sampler may have dropped the next one. */
  private static final long SAMPLED_REPORT = 15 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final LinkFaultFilter linkFaults;
  private final BoundedMap<NodePair, LinkState> links;

  /** A fault, as one end reports it. */
  private record End(
      Node node,
      String kind,
      String reason,
      long since,
      long lastEnd,
      double value,
      SpanRef span) {}

  private static final class LinkState {
    final NodePair pair;
    final Map<Node, End> faults = new LinkedHashMap<>();
    long explainedAt = NEVER;
    long faultyAt = NEVER;

    /** When an end last reported a state other than down. */
    long upAt = NEVER;

    String reported = "";
    boolean hadBothEnds;

    LinkState(NodePair pair) {
      this.pair = pair;
    }
  }

  public LinkStateRule(
      Nodes nodes, Reporter reporter, LinkFaultFilter linkFaults, Runnable onActiveDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.links = new BoundedMap<>(NodePair.MAX_PAIRS, link -> link.faultyAt, onActiveDropped);
    this.linkFaults = linkFaults;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.MESH_LINK_CHANGE,
        (span, node, now) ->
            nodes
                .find(node, Attributes.text(span, AttributeNames.MESH_PEER_ID))
                .filter(peer -> !peer.equals(node))
                .ifPresent(peer -> onChange(span, node, peer, now)));
  }

  private void onChange(Span span, Node node, Node peer, long now) {
    LinkState link = links.getOrAdd(NodePair.of(node, peer), LinkState::new, now);
    String kind = KINDS.get(Attributes.text(span, AttributeNames.MESH_LINK_STATE));
    End old = link.faults.get(node);
    if (old != null && old.lastEnd() > span.endEpochNanos() + SECOND) {
      return; // out of order
    }
    link.upAt = KindNames.CUT.equals(kind) ? link.upAt : now;
    if (kind == null) {
      link.faults.remove(node);
      return;
    }
    String reason = Attributes.text(span, AttributeNames.MESH_LINK_REASON);
    double value =
        Attributes.number(
            span,
            kind.equals(KindNames.DROP)
                ? AttributeNames.MESH_LINK_LOSS
                : AttributeNames.MESH_LINK_ROUND_TRIP_TIME);
    long since = old != null && old.kind().equals(kind) ? old.since() : now;
    SpanRef evidence = SpanRef.of(span, node.name());
    link.faults.put(
        node, new End(node, kind, reason, since, span.endEpochNanos(), value, evidence));
    if (reason.equals(EnumValues.MESH_LINK_REASON_IDENTITY)) {
      link.explainedAt = now;
    } else if (!kind.equals(KindNames.DELAY) && !isRepeatedCut(link, old, reason)) {
      boolean isOpen =
          kind.equals(KindNames.DROP) || reason.equals(EnumValues.MESH_LINK_REASON_TIMED_OUT);
      peer.failures()
          .add(
              node,
              new ContactFailure(
                  now,
                  isOpen ? ContactFailure.Cause.NO_ANSWER : ContactFailure.Cause.CLOSED,
                  false,
                  evidence));
    }
  }

  /**
   * A repeated report of a known cut is no evidence against a node whose spans are slightly late.
   */
  private boolean isRepeatedCut(LinkState link, End old, String reason) {
    return old != null
        && old.reason().equals(reason)
        && (link.reported.equals(KindNames.CUT) || linkFaults.connectivity().separates(link.pair));
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    links.values().forEach(link -> evaluate(link.pair, link, now));
    for (String kind : List.of(KindNames.CUT, KindNames.DROP, KindNames.DELAY)) {
      Function<NodePair, Health> check = pair -> healthOf(pair, kind, now);
      reporter.verify(
          kind, SpanNames.MESH_LINK_CHANGE, open -> nodes.healthOfLink(open, check), now);
    }
    links.values().removeIf(link -> link.pair.isRetired() || now - link.faultyAt > MINUTE);
  }

  /**
   * An end's report ends a fault. Without one, contact does, if the link was cut or its ends would
   * have repeated their reports.
   */
  private Health healthOf(NodePair pair, String kind, long now) {
    LinkState link = links.get(pair);
    boolean isCut = kind.equals(KindNames.CUT);
    if (link != null
        && link.faults.values().stream().anyMatch(end -> !isCut || end.kind().equals(kind))) {
      // An open finding needs no new confirmation. A slow link that goes down has not recovered.
      boolean isSame = link.faults.values().stream().anyMatch(end -> end.kind().equals(kind));
      link.reported = isSame && link.reported.isEmpty() ? kind : link.reported;
      return Health.UNKNOWN;
    } else if (link != null && link.upAt > link.faultyAt - SECOND) {
      return Health.recovered(link.upAt, pair.low().activity().spanTime(now));
    }
    boolean wouldReport =
        pair.nodes().stream()
            .anyMatch(
                end ->
                    end.startedAt() > end.activity().firstSeenAt() + RECOVERY
                        || !end.sampling().keepsAll());
    return isCut || wouldReport ? Health.healthy(linkFaults.reachedAt(pair, now)) : Health.UNKNOWN;
  }

  /** Whether a link has recovered since this time, so that routes are changing. */
  boolean hasRecoveredSince(long time) {
    return links.values().stream().anyMatch(link -> link.faults.isEmpty() && link.faultyAt > time);
  }

  /** Whether an end has reported a fault of this link that lasted beyond this time. */
  boolean wasFaultyAfter(NodePair pair, long time) {
    LinkState link = links.get(pair);
    return link != null && link.faultyAt > time;
  }

  private void evaluate(NodePair pair, LinkState link, long now) {
    link.faults
        .values()
        .removeIf(
            end ->
                end.node().startedAt() > end.since()
                    || (!end.node().sampling().keepsAll()
                        && end.node().activity().spanTime(end.node().activity().lastSeenAt())
                                - end.lastEnd()
                            > SAMPLED_REPORT));
    if (!link.reported.isEmpty()
        && link.faults.values().stream().noneMatch(end -> end.kind().equals(link.reported))) {
      link.reported = "";
    }
    if (link.faults.isEmpty()) {
      return;
    }
    link.faultyAt = now;
    if (link.reported.isEmpty() && linkFaults.isExplained(pair, now)) {
      link.explainedAt = now;
    }
    String kind =
        link.reported.isEmpty() ? link.faults.values().iterator().next().kind() : link.reported;
    List<End> ends = link.faults.values().stream().filter(end -> end.kind().equals(kind)).toList();
    long since = ends.stream().mapToLong(End::since).min().orElseThrow();
    if (!link.reported.isEmpty() || isConfirmed(pair, link, ends.size(), since, now)) {
      link.hadBothEnds = ends.size() == 2 || (link.hadBothEnds && !link.reported.isEmpty());
      link.reported = kind;
      Confidence confidence = link.hadBothEnds ? Confidence.VERY_LIKELY : Confidence.LIKELY;
      NodeActivity clock = ends.get(0).node().activity();
      reporter.report(
          new Detection(
              pair.findingKey(kind),
              confidence,
              clock.spanTime(since)
                  - (ends.get(0).reason().equals(EnumValues.MESH_LINK_REASON_TIMED_OUT)
                      ? MIN_TIMEOUT
                      : 0),
              clock.spanTime(now),
              statement(pair, ends.get(0), link.hadBothEnds),
              ends.stream().map(End::span).toList()),
          now);
    }
  }

  private boolean isConfirmed(NodePair pair, LinkState link, int observers, long since, long now) {
    if (now - link.explainedAt <= RECOVERY) {
      return false;
    }
    // Links that fail together usually have a common cause, so wait longer for it.
    boolean isAlone =
        links.values().stream()
            .filter(
                other ->
                    !other.pair.equals(pair) && other.pair.low().mesh().equals(pair.low().mesh()))
            .flatMap(other -> other.faults.values().stream())
            .noneMatch(end -> Math.abs(end.since() - since) < 3 * SECOND);
    long wait = isAlone && observers == 2 ? CONFIRMATION : HOLD_BACK;
    return pair.nodes().stream().allMatch(node -> node.activity().lastSeenAt() >= since + wait);
  }

  private static Statement statement(NodePair pair, End first, boolean hasBothEnds) {
    boolean hasValue = first.value() >= 0 && first.value() < 1e6;
    Statement observers =
        hasBothEnds ? Sentence.BOTH_ENDS.with() : Sentence.ONE_END.with(first.node());
    return switch (first.kind()) {
      case KindNames.CUT -> Sentence.LINK_DOWN.with(pair.nodes(), "", observers);
      case KindNames.DROP ->
          (hasValue ? Sentence.LINK_LOSES_PROBES : Sentence.LINK_LOSSY)
              .with(pair.nodes(), Math.round(100 * first.value()), observers);
      default ->
          (hasValue ? Sentence.LINK_HAS_SLOW_PROBES : Sentence.LINK_SLOW)
              .with(pair.nodes(), Duration.ofNanos((long) (first.value() * SECOND)), observers);
    };
  }
}
