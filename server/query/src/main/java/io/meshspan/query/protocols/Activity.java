package io.meshspan.query.protocols;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The spans of one process that say the same about its node.
 *
 * @param first the start of the oldest
 * @param last the start of the newest
 * @param number the block height, the round, the commit index or the partitions led of the newest
 */
public record Activity(
    NodeKey node,
    ProcessIdentity process,
    Type type,
    long first,
    long last,
    long count,
    OptionalLong number,
    Optional<Details> details) {
  static final String START = SpanNames.MESH_NODE_START;
  static final String STOP = SpanNames.MESH_NODE_STOP;
  static final String ELECTION = SpanNames.RAFT_LEADER_ELECTION;
  static final String PRE_VOTE = SpanNames.RAFT_PRE_VOTE;
  static final String COMMIT = SpanNames.RAFT_COMMIT;
  static final String REPLICATION = SpanNames.RAFT_LOG_REPLICATE;
  static final String STATUS = SpanNames.RAFT_STATUS;
  static final String VIEW = SpanNames.MESH_VIEW;

  /**
   * What the spans have in common.
   *
   * @param state a broker's; "" for none
   */
  public record Type(String name, SpanKind kind, String state, GroupReport report) {
    static Type of(SeriesKey series, SpanFields fields) {
      String name = series.name();
      boolean isOfBroker =
          name.equals(NodeRoles.BROKER) || name.equals(SpanNames.REPLICATION_BROKER_CHANGE);
      String state =
          isOfBroker ? SpanSums.label(fields, AttributeNames.REPLICATION_BROKER_STATE) : "";
      return new Type(name, series.kind(), state, GroupReport.of(name, series.kind(), fields));
    }
  }

  /** What is known of a span that was read singly. A filter may have selected it. */
  public record Details(TraceId trace, boolean isSelected, boolean isStalled) {}

  boolean is(String name) {
    return type.name().equals(name);
  }

  public GroupReport report() {
    return type.report();
  }

  /** The starts of the oldest and the newest span. */
  LongStream times() {
    return first == last ? LongStream.of(last) : LongStream.of(first, last);
  }

  /** The mean time between two spans; 0 for a single one. */
  long intervalNanos() {
    return (last - first) / Math.max(1, count - 1);
  }
}
