package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_CLIENT_ID;
import static io.meshspan.model.names.AttributeNames.MESH_HANDSHAKE_PROBLEM;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_STATE;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Knows the reports that servers send only while there is trouble: which of them other spans
 * account for, and when a node could have sent one.
 */
public final class ExpectedReports implements Rule {
  private static final Set<String> RESTART =
      Set.of(
          EnumValues.REPLICATION_BROKER_STATE_STARTING,
          EnumValues.REPLICATION_BROKER_STATE_SHUTTING_DOWN);

  private static final Set<String> ONLY_IN_TROUBLE =
      Set.of(
          SpanNames.MESH_LOGIN_FAILURE,
          SpanNames.MESH_HANDSHAKE_FAILURE,
          SpanNames.MESH_CLIENT_THROTTLE,
          SpanNames.MESH_REQUEST_BACKLOG,
          SpanNames.MAPE_K_BACKLOG,
          SpanNames.REPLICATION_OVERSIZED_BATCH,
          SpanNames.REPLICATION_CLEANER_STATUS,
          SpanNames.REPLICATION_PEER_STATUS,
          SpanNames.REPLICATION_TABLE_STATUS,
          SpanNames.RUNTIME_MESSAGE,
          SpanNames.RUNTIME_THREAD_STALL,
          SpanNames.RUNTIME_SHORTAGE,
          SpanNames.RUNTIME_TCP_STALL,
          SpanNames.RUNTIME_BUSY_THREAD,
          SpanNames.RUNTIME_EXIT);

  private static final long SETTLING = 30 * SECOND;

  /** A server's last status of its protocol. Clients bring their faults back by {@code readyAt}. */
  private record Status(ProcessRun run, long readyAt, long at) {}

  private final Map<Node, Status> statuses = new HashMap<>();

  /** After a start all clients reconnect, while the broker's code and caches are cold. */
  private final Map<Node, Long> restartingUntil = new HashMap<>();

  /** Nodes log in without a client ID. Their rejected logins are a {@code failed-handshake}. */
  private final Map<MeshId, Long> rejectsNodesUntil = new HashMap<>();

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.REPLICATION_STATUS, this::onStatus);
    Stream.of(SpanNames.REPLICATION_RING_STATUS, SpanNames.RAFT_STATUS, SpanNames.MESH_VIEW)
        .forEach(name -> spans.add(name, this::onStatus));
    spans.add(SpanNames.MESH_HANDSHAKE_FAILURE, this::onHandshakeFailure);
  }

  private void onStatus(Span span, Node node, long now) {
    if (RESTART.contains(Attributes.text(span, REPLICATION_BROKER_STATE))) {
      restartingUntil.put(node, now + SETTLING);
    }
    Status last = statuses.getOrDefault(node, new Status(node.run(), NEVER, now));
    long readyAt = Objects.equals(last.run(), node.run()) ? last.readyAt() : now + SETTLING;
    statuses.put(
        node,
        new Status(node.run(), Math.max(readyAt, restartingUntil.getOrDefault(node, NEVER)), now));
  }

  /** Whether no span of this evidence's name is healthy. */
  static boolean isOnlyInTrouble(Evidence evidence) {
    return ONLY_IN_TROUBLE.contains(evidence.span())
        || (evidence.condition().attribute().isEmpty()
            && evidence.event().isEmpty()
            && evidence.and().isEmpty()
            && evidence.unless().isEmpty());
  }

  /**
   * When a node last showed that it would send such a span: by its protocol's status, or else by
   * its work. The agent's heartbeat counts only for the agent's own reports.
   */
  long couldReportAt(Node node, String span) {
    Status status = statuses.get(node);
    boolean isOfAgent = Nodes.RUNTIME_SPANS.contains(span);
    if (status != null && !isOfAgent) {
      return status.at() > status.readyAt() ? status.at() : NEVER;
    }
    boolean isWork =
        node.lastSpan().filter(it -> !Nodes.RUNTIME_SPANS.contains(it.name())).isPresent();
    return isOfAgent || isWork ? node.activity().lastSeenAt() : NEVER;
  }

  private void onHandshakeFailure(Span span, Node node, long now) {
    if (Attributes.text(span, MESH_HANDSHAKE_PROBLEM)
        .equals(EnumValues.MESH_HANDSHAKE_PROBLEM_LOGIN)) {
      rejectsNodesUntil.put(node.mesh(), now + MINUTE);
    }
  }

  public boolean contains(Span span, Node node, long now) {
    return switch (span.name()) {
      case SpanNames.MESH_REQUEST_BACKLOG ->
          !node.isUp() || now <= restartingUntil.getOrDefault(node, NEVER);
      case SpanNames.MESH_LOGIN_FAILURE ->
          Attributes.text(span, MESH_CLIENT_ID).isEmpty()
              && now <= rejectsNodesUntil.getOrDefault(node.mesh(), NEVER);
      default -> false;
    };
  }

  @Override
  public void evaluate(long now) {
    statuses.keySet().removeIf(Node::isRetired);
    restartingUntil.values().removeIf(until -> until < now);
    rejectsNodesUntil.values().removeIf(until -> until < now);
  }
}
