package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.NEVER;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.SpanKind;
import io.meshspan.store.TraceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds nodes that send no spans while their peers go on: {@code silent}, or {@code kill} and
 * {@code pause} once the cause is known.
 */
final class SilenceRule implements Rule {
  static final String LOST = "mesh.node.lost";
  static final String LEFT = "mesh.node.left";

  /** Replicas come and go with scaling; a member of a mesh is missed for longer. */
  private static final long REPLICA_RETIRES = 15 * 60 * SECOND;

  private static final long MEMBER_RETIRES = 24 * 3_600 * SECOND;

  /** A process that starts or stops may send nothing for this long. */
  private static final long STARTING = 45 * SECOND;

  private final Nodes nodes;
  private final FindingLog log;
  private final Map<Node, State> states = new HashMap<>();
  private long announcedAt = NEVER;

  /** A node at the previous evaluation, or at the start of its silence. */
  private static final class State {
    long heardAt;
    int restarts;
    long lastEnd;
    TraceId lastTrace;
    long stoppedAt = NEVER;
    String kind = "silent";
    boolean hasOverlappingSpan;
    boolean hasSpanInGap;
  }

  SilenceRule(Nodes nodes, FindingLog log) {
    this.nodes = nodes;
    this.log = log;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add("mesh.node_stop", (span, node, now) -> onStop(node, now));
    spans.add(
        "mesh.node_start",
        (span, node, now) -> {
          if (!node.hasProcessId() && now - span.durationNanos() > node.startedAt + Node.SETTLING) {
            node.restarts++;
          }
          node.startedAt = now;
          announcedAt = now;
          log.changed(
              new Change(span.endEpochNanos(), node.name, node.name + " started.", span.traceId()));
        });
    spans.add("mesh.node_discovery", this::onDiscovery);
    spans.add(
        "raft.log_replicate",
        (span, node, now) -> {
          if (span.kind() == SpanKind.CLIENT
              && Attributes.text(span, "raft.replication.outcome").equals("unreachable")) {
            nodes
                .find(Attributes.text(span, "raft.follower.id"))
                .ifPresent(peer -> peer.missedBy(node, new Node.Witness(now, "", span.traceId())));
          }
        });
  }

  private void onStop(Node node, long now) {
    node.hasStopped = true;
    stateOf(node).stoppedAt = now;
  }

  private void onDiscovery(Span span, Node node, long now) {
    String address = Attributes.text(span, "mesh.source.address");
    if (!address.isEmpty() && !address.equals(node.name)) {
      nodes.alias(address, node);
    }
    Node.Witness witness = new Node.Witness(now - span.durationNanos(), "", span.traceId());
    peersIn(span, LOST).forEach(peer -> peer.missedBy(node, witness));
    peersIn(span, LEFT).forEach(peer -> onStop(peer, now));
  }

  private Stream<Node> peersIn(Span span, String eventName) {
    return span.events().stream()
        .filter(event -> event.name().equals(eventName))
        .flatMap(event -> nodes.find(Attributes.text(event.attributes(), "mesh.peer.id")).stream());
  }

  private State stateOf(Node node) {
    return states.computeIfAbsent(node, SilenceRule::snapshot);
  }

  private static State snapshot(Node node) {
    State state = new State();
    state.heardAt = node.heardAt;
    state.restarts = node.restarts;
    state.lastEnd = node.lastEnd;
    state.lastTrace = node.lastTrace;
    return state;
  }

  /** Whether nodes have announced their start, and most are too young to be judged. */
  boolean isForming(long now) {
    List<Node> running = nodes.all().stream().filter(Node::isRunning).toList();
    return now - announcedAt < Node.SETTLING
        && 2 * running.stream().filter(node -> node.isSettled(now)).count() < running.size();
  }

  @Override
  public void restore(Report report, long now) {
    boolean isSilence = Report.SILENCE.contains(report.kind()) && report.subjects().size() == 1;
    Node node = isSilence ? nodes.named(report.subjects().get(0), true, now) : null;
    if (node != null) {
      node.isSilent = true;
      node.heardAt = report.since();
      stateOf(node).kind = report.kind();
    }
  }

  /** Takes the first spans after a silence, which tell its cause. */
  void onReturn(Span span, Node node) {
    State state = stateOf(node);
    long margin = node.silenceLimit(false);
    long length = node.heardAt - state.heardAt;
    state.hasOverlappingSpan |=
        span.startEpochNanos() < state.lastEnd + margin / 2 && span.durationNanos() > length / 2;
    state.hasSpanInGap |=
        span.endEpochNanos() > state.lastEnd + length * 2 / 5 + margin / 2
            && span.endEpochNanos() < state.lastEnd + length * 4 / 5 - margin / 2;
  }

  @Override
  public void evaluate(long now) {
    for (Node node : nodes.all()) {
      if (node.sampling.takeDecrease()) {
        // Peers mostly get the same setting, and their next span may be far away.
        Stream.concat(Stream.of(node), nodes.peersOf(node).stream())
            .forEach(each -> each.thinned(now));
      }
    }
    nodes.all().forEach(Node::countGap);
    states.keySet().removeIf(node -> node.isRetired);
    for (Node node : nodes.all()) {
      State state = stateOf(node);
      if (nodes.isFull() && !node.isSilent && now - node.heardAt > STARTING) {
        retire(node, now); // makes room
      } else if (node.hasStopped) {
        stopped(node, state, now);
      } else if (node.heardAt > state.heardAt) {
        heard(node, state, now);
      } else if (now - node.heardAt
          > (node.isSilent && (node.isMember || node.service.isEmpty())
              ? MEMBER_RETIRES
              : REPLICA_RETIRES)) {
        retire(node, now);
      } else if (node.isSilent || isSilent(node, now)) {
        silent(node, state, now);
      }
    }
  }

  private void silent(Node node, State state, long now) {
    if (!node.isSilent && isReplaced(node)) {
      retire(node, now);
    } else {
      node.isSilent = true;
      report(node, state, now);
    }
  }

  private void stopped(Node node, State state, long now) {
    log.end("silent", List.of(node.name), now);
    node.isSilent = false;
    if (node.restarts > state.restarts || node.heardAt > state.stoppedAt + STARTING) {
      node.hasStopped = false;
      states.put(node, snapshot(node));
    } else if (now - node.heardAt > REPLICA_RETIRES) {
      retire(node, now);
    }
  }

  private void retire(Node node, long now) {
    log.end("silent", List.of(node.name), now);
    nodes.retire(node);
  }

  private void heard(Node node, State state, long now) {
    String length = Times.text(node.heardAt - state.heardAt);
    // Without a baseline, the process was a short job.
    if (node.restarts > state.restarts && (node.hasBaseline() || node.isSilent)) {
      String sentence =
          "%s's process ended without announcing a stop; a new one was heard after %s.";
      end(node, state, "kill", sentence.formatted(node.name, length), now);
    } else if (node.isSilent && state.lastTrace == null) {
      log.end("silent", List.of(node.name), now); // restored: nothing more is known
    } else if (node.isSilent && node.thinnedAt == now) {
      String sentence = "%s sent no spans for %s; its sampler now keeps fewer traces.";
      end(node, state, "silent", sentence.formatted(node.name, length), now);
    } else if (node.isSilent && state.hasSpanInGap) {
      String sentence = "%s kept running, but its spans did not reach the backend for %s.";
      end(node, state, "silent", sentence.formatted(node.name, length), now);
    } else if (node.isSilent && !state.hasOverlappingSpan && mayBeUnsampled(node, state)) {
      String sentence = "%s sent no spans for %s; it was frozen, or its traces were not sampled.";
      end(node, state, "silent", sentence.formatted(node.name, length), now);
    } else if (node.isSilent && (state.hasOverlappingSpan || node.hasProcessId())) {
      end(node, state, "pause", "%s was frozen for %s.".formatted(node.name, length), now);
    } else if (node.isSilent) {
      end(node, state, state.kind, "%s sent no spans for %s.".formatted(node.name, length), now);
    }
    node.isSilent = false;
    states.put(node, snapshot(node));
  }

  /** A node that samples may go unheard when its work lessens, as during an election. */
  private static boolean mayBeUnsampled(Node node, State state) {
    return !node.sampling.keepsAll() && node.heardAt - state.heardAt < 2 * node.silenceLimit(false);
  }

  private void end(Node node, State state, String kind, String sentence, long now) {
    List<TraceId> traces =
        Stream.concat(Stream.ofNullable(state.lastTrace), Stream.of(node.lastTrace)).toList();
    List<String> subjects = List.of(node.name);
    log.report(
        new Report(kind, subjects, state.heardAt, Confidence.CERTAIN, sentence, traces), now);
    log.end(kind, subjects, node.heardAt);
  }

  private boolean isSilent(Node node, long now) {
    if (!node.hasBaseline() || now - node.heardAt <= node.silenceLimit(true)) {
      return false;
    }
    boolean isWitnessed = !witnesses(node).isEmpty();
    long limit = node.silenceLimit(isWitnessed);
    boolean isStarting =
        node.heardAt - node.startedAt < Node.SETTLING && now - node.heardAt < STARTING;
    if (now - node.heardAt <= limit || isStarting) {
      return false;
    }
    // If the peers were silent too, the backend or its network is the cause.
    List<Node> peers =
        nodes.peersOf(node).stream()
            .filter(
                peer -> peer.isRunning() && peer.heardAt > node.heardAt - peer.silenceLimit(false))
            .toList();
    long goingOn =
        peers.stream()
            .filter(peer -> peer.heardAt - Math.max(node.heardAt, peer.resumedAt) > limit * 2 / 3)
            .count();
    return goingOn > 0 && (isWitnessed || 2 * goingOn >= peers.size());
  }

  /** Whether a younger replica has taken over, as in a rolling update. */
  private boolean isReplaced(Node node) {
    return !node.service.isEmpty()
        && nodes.all().stream()
            .anyMatch(
                each ->
                    each.service.equals(node.service)
                        && each.isRunning()
                        && each.startedAt > node.startedAt + Node.SETTLING
                        && each.startedAt > node.heardAt - 60 * SECOND);
  }

  private static Map<Node, Node.Witness> witnesses(Node node) {
    Map<Node, Node.Witness> since = new LinkedHashMap<>(node.witnesses);
    since.values().removeIf(each -> each.at() <= node.heardAt);
    return since;
  }

  private void report(Node node, State state, long now) {
    Map<Node, Node.Witness> witnesses = witnesses(node);
    if (state.kind.equals("silent")) {
      witnesses.values().stream()
          .filter(each -> !each.suggests().isEmpty())
          .min(Comparator.comparingLong(Node.Witness::at))
          .ifPresent(first -> state.kind = first.suggests());
    }
    String sentence =
        node.name
            + switch (state.kind) {
              case "kill" -> " is down: it sends no spans, and its connections were closed.";
              case "pause" ->
                  " is frozen or unreachable: it sends no spans, and does not answer on open connections.";
              default -> " sends no spans, while its peers go on.";
            }
            + (witnesses.isEmpty()
                ? ""
                : " " + Node.names(witnesses.keySet()) + " cannot reach it.");
    List<TraceId> traces =
        Stream.concat(
                Stream.ofNullable(state.lastTrace),
                witnesses.values().stream().map(Node.Witness::trace))
            .toList();
    Confidence confidence = witnesses.isEmpty() ? Confidence.LIKELY : Confidence.VERY_LIKELY;
    log.report(
        new Report(state.kind, List.of(node.name), state.heardAt, confidence, sentence, traces),
        now);
  }
}
