package io.meshspan.model.raft;

import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.Optional;

/**
 * The latest leader and term of a Raft group, from the spans in which a server acts as leader.
 * Spans may be added out of order. Whether that leader still runs is for the caller to decide. Not
 * thread-safe.
 *
 * @param <S> how the caller identifies the source of a claim, such as a node
 */
public final class RaftGroup<S> {
  /** The term of a span that has none. */
  public static final long NO_TERM = -1;

  /** Spans of different nodes that are fewer nanoseconds apart have no certain order. */
  public static final long CONCURRENT = Duration.ofSeconds(1).toNanos();

  private Claim<S> leader;
  private Claim<S> ofPreviousTerm;

  /** A span in which a server acts as leader; see {@link #claimsToLead}. */
  public record Claim<S>(S source, long term, long startEpochNanos, boolean isElection) {}

  /**
   * Returns true if only a leader sends such a span.
   *
   * @param state the outcome of an election, else the span's {@code raft.role}; "" for none
   */
  public static boolean claimsToLead(String spanName, SpanKind kind, String state) {
    return state.equals(EnumValues.RAFT_ROLE_LEADER)
        || state.equals(EnumValues.RAFT_ELECTION_OUTCOME_WON)
        || (kind == SpanKind.CLIENT && spanName.equals(SpanNames.RAFT_LOG_REPLICATE));
  }

  /** Makes the claim's source the leader, unless the claim is outdated. */
  public void add(Claim<S> claim) {
    if (leader == null) {
      leader = claim;
    } else if (supersedesLeader(claim)) {
      ofPreviousTerm = claim.term() == leader.term() ? ofPreviousTerm : leader;
      leader = claim;
    }
  }

  private boolean supersedesLeader(Claim<S> claim) {
    long delay = claim.startEpochNanos() - leader.startEpochNanos();
    if (claim.term() == NO_TERM || leader.term() == NO_TERM || claim.term() == leader.term()) {
      return delay >= 0;
    }
    // Terms start again when a cluster is set up anew, so a later election wins with any term.
    return claim.term() > leader.term() || (claim.isElection() && delay > CONCURRENT);
  }

  /** Returns the latest claim of the latest leader. */
  public Optional<Claim<S>> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns the leader that an election for this term replaces, even if the winner is known. */
  public Optional<Claim<S>> leaderBefore(long term) {
    return Optional.ofNullable(term != NO_TERM && term == term() ? ofPreviousTerm : leader);
  }

  /** Returns the latest leader's term, or {@link #NO_TERM}. */
  public long term() {
    return leader == null ? NO_TERM : leader.term();
  }
}
