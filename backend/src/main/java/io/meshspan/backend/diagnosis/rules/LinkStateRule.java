package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.NEVER;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.TraceId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds links whose ends report them as down, lossy or slow: {@code cut}, {@code drop}, {@code
 * delay}.
 */
final class LinkStateRule implements Rule {
  private static final Map<String, String> KINDS =
      Map.of("down", "cut", "lossy", "drop", "slow", "delay");

  /** The time in which the death of an end shows. */
  private static final long CONFIRMATION = SECOND;

  /** The time in which a partition or a frozen node shows, and in which a second end reports. */
  private static final long HOLD_BACK = 8 * SECOND;

  /** The time that a link needs to recover after the fault of a node. */
  private static final long RECOVERY = 10 * SECOND;

  /** How long a report counts if a sampler may have dropped the next one. */
  private static final long SAMPLED_REPORT = 15 * SECOND;

  private final Nodes nodes;
  private final FindingLog log;
  private final LinkSuspects suspects;
  private final Map<Pair, LinkState> links = new HashMap<>();

  /** A fault, as one end reports it. */
  private record End(
      Node node, String kind, long since, long lastEnd, double value, TraceId trace) {}

  private static final class LinkState {
    final Map<Node, End> faults = new LinkedHashMap<>();
    long explainedAt = NEVER;
    long faultyAt = NEVER;
    String reported = "";
    boolean hadBothEnds;
  }

  LinkStateRule(Nodes nodes, FindingLog log, LinkSuspects suspects) {
    this.nodes = nodes;
    this.log = log;
    this.suspects = suspects;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        "mesh.link_change",
        (span, node, now) ->
            nodes
                .find(Attributes.text(span, "mesh.peer.id"))
                .filter(peer -> !peer.equals(node) && links.size() < Pair.MAX_PAIRS)
                .ifPresent(peer -> onChange(span, node, peer, now)));
  }

  private void onChange(Span span, Node node, Node peer, long now) {
    LinkState link = links.computeIfAbsent(Pair.of(node, peer), any -> new LinkState());
    String kind = KINDS.get(Attributes.text(span, "mesh.link.state"));
    End old = link.faults.get(node);
    if (old != null && old.lastEnd() > span.endEpochNanos() + SECOND) {
      return; // out of order
    }
    if (kind == null) {
      link.faults.remove(node);
      return;
    }
    String reason = Attributes.text(span, "mesh.link.reason");
    double value =
        Attributes.number(
            span, kind.equals("drop") ? "mesh.link.loss" : "mesh.link.round_trip_time");
    long since = old != null && old.kind().equals(kind) ? old.since() : now;
    link.faults.put(node, new End(node, kind, since, span.endEpochNanos(), value, span.traceId()));
    if (reason.equals("identity")) {
      link.explainedAt = now;
    } else if (!kind.equals("delay")) {
      String suggests = kind.equals("drop") || reason.equals("timed_out") ? "pause" : "kill";
      peer.missedBy(node, new Node.Witness(now, suggests, span.traceId()));
    }
  }

  @Override
  public void evaluate(long now) {
    links.forEach((pair, link) -> evaluate(pair, link, now));
    links
        .entrySet()
        .removeIf(
            each -> each.getKey().isRetired() || now - each.getValue().faultyAt > 60 * SECOND);
  }

  /** Whether a link has recovered since this time, so that routes are changing. */
  boolean hasRecoveredSince(long time) {
    return links.values().stream().anyMatch(link -> link.faults.isEmpty() && link.faultyAt > time);
  }

  /** Whether an end has reported a fault of this link that lasted beyond this time. */
  boolean wasFaultyAfter(Pair pair, long time) {
    LinkState link = links.get(pair);
    return link != null && link.faultyAt > time;
  }

  private void evaluate(Pair pair, LinkState link, long now) {
    link.faults
        .values()
        .removeIf(
            end ->
                end.node().startedAt > end.since()
                    || (!end.node().sampling.keepsAll()
                        && end.node().lastEnd - end.lastEnd() > SAMPLED_REPORT));
    if (!link.reported.isEmpty()
        && link.faults.values().stream().noneMatch(end -> end.kind().equals(link.reported))) {
      log.end(link.reported, pair.subjects(), now);
      link.reported = "";
    }
    if (link.faults.isEmpty()) {
      return;
    }
    link.faultyAt = now;
    if (link.reported.isEmpty() && suspects.isExplained(pair, now)) {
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
      List<TraceId> traces = ends.stream().map(End::trace).toList();
      log.report(
          new Report(
              kind,
              pair.subjects(),
              since,
              confidence,
              sentence(pair, ends.get(0), link.hadBothEnds),
              traces),
          now);
    }
  }

  private boolean isConfirmed(Pair pair, LinkState link, int witnesses, long since, long now) {
    // Links that fail together have a common cause, unless none shows.
    boolean isAlone =
        links.entrySet().stream()
            .filter(other -> !other.getKey().equals(pair))
            .flatMap(other -> other.getValue().faults.values().stream())
            .noneMatch(end -> Math.abs(end.since() - since) < 3 * SECOND);
    long wait = isAlone && witnesses == 2 ? CONFIRMATION : HOLD_BACK;
    return now - link.explainedAt > RECOVERY
        && Math.min(pair.low().heardAt, pair.high().heardAt) >= since + wait;
  }

  private static String sentence(Pair pair, End first, boolean hasBothEnds) {
    boolean hasValue = first.value() >= 0 && first.value() < 1e6;
    return pair.link()
        + switch (first.kind()) {
          case "cut" -> " is down.";
          case "drop" ->
              hasValue
                  ? " loses messages: "
                      + Math.round(100 * first.value())
                      + " % of probes got no answer."
                  : " loses messages.";
          default ->
              hasValue
                  ? " is slow: a round trip takes "
                      + Times.text((long) (first.value() * SECOND))
                      + "."
                  : " is slow.";
        }
        + (hasBothEnds ? " Both ends report it." : " Only " + first.node().name + " reports it.");
  }
}
