package io.meshspan.query.services;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.SamplingThreshold;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.CallTarget;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Interprets the attributes of a span for the service map. */
public final class SpanFacts {
  /** Attributes by which typed client spans name the node that they call. */
  static final List<String> PEER_KEYS =
      List.of(
          AttributeNames.RAFT_FOLLOWER_ID,
          AttributeNames.LEDGER_SYNC_PEER,
          AttributeNames.SPIFFE_SERVER_ID);

  private static final List<String> MESSAGING_OPERATION_KEYS =
      List.of("messaging.operation.type", "messaging.operation");
  private static final Set<String> CONSUMING = Set.of("receive", "process", "settle");

  /** Spans with which a server reports its own state, independent of requests. */
  private static final Set<String> REPORTS =
      Set.of(
          SpanNames.RAFT_STATUS,
          SpanNames.RAFT_LOG_FLUSH,
          SpanNames.MESH_VIEW,
          SpanNames.MESH_NODE_START,
          SpanNames.MESH_NODE_STOP,
          SpanNames.MESH_NODE_PAUSE,
          SpanNames.MESH_LINK_CHANGE,
          SpanNames.CONSUMER_GROUP_STATUS,
          SpanNames.CONSUMER_GROUP_LOG_STATUS,
          SpanNames.CONSUMER_GROUP_MEMBER_CHANGE,
          SpanNames.CONSUMER_GROUP_OPEN_TRANSACTION,
          SpanNames.MESH_DISK_STATUS,
          SpanNames.MESH_WATCHER_STATUS,
          SpanNames.MESH_CERTIFICATE_STATUS,
          SpanNames.MESH_HANDSHAKE_FAILURE,
          SpanNames.MESH_LOGIN_FAILURE,
          SpanNames.MESH_CLIENT_THROTTLE,
          SpanNames.MESH_REQUEST_BACKLOG,
          SpanNames.REPLICATION_OVERSIZED_BATCH,
          SpanNames.REPLICATION_CLEANER_STATUS,
          SpanNames.REPLICATION_STATUS,
          SpanNames.REPLICATION_RING_STATUS,
          SpanNames.REPLICATION_PEER_STATUS,
          SpanNames.REPLICATION_TABLE_STATUS,
          SpanNames.REPLICATION_APPEND,
          SpanNames.REPLICATION_SLOW_IO,
          SpanNames.REPLICATION_IN_SYNC_CHANGE,
          SpanNames.REPLICATION_LEADER_CHANGE,
          SpanNames.REPLICATION_BROKER_CHANGE);

  private SpanFacts() {}

  /** Whether the views of services read a span attribute. Their scans omit all others. */
  static boolean reads(String key) {
    return CallTarget.reads(key)
        || PEER_KEYS.contains(key)
        || StatusCodes.reads(key)
        || OperationNames.KEYS.contains(key)
        || MESSAGING_OPERATION_KEYS.contains(key)
        || key.equals(AttributeNames.RAFT_PROTOCOL);
  }

  /**
   * Whether the span is a status report rather than a request or call. With raft.protocol, only
   * commits are requests.
   */
  static boolean isReport(Span span) {
    String name = span.name();
    return isReport(name)
        || (name.startsWith("raft.")
            && !name.equals(SpanNames.RAFT_COMMIT)
            && !first(span, List.of(AttributeNames.RAFT_PROTOCOL)).isEmpty());
  }

  /** Whether all spans with this name are reports. */
  public static boolean isReport(String name) {
    return REPORTS.contains(name) || FamilyClassifier.isRuntime(name);
  }

  /** The inverse of the sampling probability in the trace state: 4 for {@code ot=th:c}. */
  static double adjustedCount(Span span) {
    return SamplingThreshold.adjustedCount(SamplingThreshold.of(span.traceState()));
  }

  /** Like {@link CallTarget#of}, but also reads typed spans. */
  static Optional<CallTarget> target(Span span) {
    Optional<CallTarget> target = CallTarget.of(span);
    if (target.isPresent() || span.kind() != SpanKind.CLIENT) {
      return target;
    }
    String peer = first(span, PEER_KEYS);
    return peer.isEmpty()
        ? Optional.empty()
        : Optional.of(new CallTarget(CallTarget.Type.SERVER, peerName(peer), ""));
  }

  /** The last segment of a SPIFFE ID; other ids are unchanged. */
  static String peerName(String id) {
    return id.substring(id.lastIndexOf('/') + 1);
  }

  /** Whether it sends a request or a message. A client span that polls a queue does not. */
  static boolean isOutgoing(Span span) {
    return span.kind() == SpanKind.PRODUCER
        || (span.kind() == SpanKind.CLIENT
            && !isReport(span)
            && !CONSUMING.contains(first(span, MESSAGING_OPERATION_KEYS)));
  }

  private static String first(Span span, List<String> keys) {
    for (Attribute attribute : span.attributes()) {
      if (keys.contains(attribute.key())) {
        return attribute.value().text();
      }
    }
    return "";
  }
}
