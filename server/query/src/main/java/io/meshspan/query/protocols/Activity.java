package io.meshspan.query.protocols;

import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.raft.RaftGroup;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The spans of one process that say the same about its node.
 *
 * @param first the start of the oldest
 * @param last the start of the newest
 * @param number the block height, the round, the members or the partitions led of the newest
 */
public record Activity(
    NodeKey node,
    ProcessIdentity process,
    Type type,
    long first,
    long last,
    long count,
    OptionalLong number) {
  static final String START = SpanNames.MESH_NODE_START;
  static final String STOP = SpanNames.MESH_NODE_STOP;
  static final String ELECTION = SpanNames.RAFT_LEADER_ELECTION;
  static final String PRE_VOTE = SpanNames.RAFT_PRE_VOTE;
  static final String COMMIT = SpanNames.RAFT_COMMIT;
  static final String REPLICATION = SpanNames.RAFT_LOG_REPLICATE;
  static final String STATUS = SpanNames.RAFT_STATUS;
  static final String VIEW = SpanNames.MESH_VIEW;

  /** The state of commits that a restarted server repeats. They say nothing about the present. */
  static final String REPLAYED = "replayed";

  static final long NO_TERM = RaftGroup.NO_TERM;

  private static final Set<String> FAILED =
      Set.of(
          EnumValues.RAFT_ELECTION_OUTCOME_TIMED_OUT, EnumValues.RAFT_PRE_VOTE_OUTCOME_UNANSWERED);

  /**
   * What the spans have in common. Raft's have a group, a protocol and a term, and views a group.
   *
   * @param state a role, an outcome or a broker's state; "" for none
   */
  public record Type(
      String name, SpanKind kind, String group, String protocol, String state, long term) {}

  boolean is(String name) {
    return type.name().equals(name);
  }

  long term() {
    return type.term();
  }

  /** Whether only a Raft server sends such spans. */
  boolean isOfRaftServer() {
    return type.name().startsWith("raft.") && !is(SpanNames.RAFT_WRITE);
  }

  /** Of a status: whether the server has no leader, and asks for votes. */
  boolean isCandidate() {
    return type.state().equals(EnumValues.RAFT_ROLE_CANDIDATE);
  }

  boolean claimsToLead() {
    return RaftGroup.claimsToLead(type.name(), type.kind(), type.state());
  }

  boolean follows() {
    return type.state().equals(EnumValues.RAFT_ROLE_FOLLOWER)
        || (is(REPLICATION) && type.kind() == SpanKind.SERVER);
  }

  /** An election or pre-vote that did not make the node a leader. */
  boolean isCandidacy() {
    return (is(ELECTION) || is(PRE_VOTE)) && !claimsToLead();
  }

  /** A rejected pre-vote is none: the server that refused it usually has a leader. */
  boolean isFailedCandidacy() {
    return isCandidacy() && FAILED.contains(type.state());
  }

  /** The mean time between two spans; 0 for a single one. */
  long intervalNanos() {
    return (last - first) / Math.max(1, count - 1);
  }
}
