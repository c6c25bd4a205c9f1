package io.meshspan.mesh.dao;

import io.meshspan.api.dao.VoteChoice;
import java.time.Instant;
import java.util.Map;

/** A member's preferences. */
public interface VotingPolicy {
  /** Chooses a vote on another member's proposal. */
  VoteChoice choose(ParameterChange change);

  /** Returns whether the member votes on another member's proposal. Called once per proposal. */
  default boolean participates() {
    return true;
  }

  /**
   * Returns the member's next proposal.
   *
   * @param number number of earlier proposals
   * @param inForce current parameters
   */
  ParameterChange nextProposal(long number, Map<Parameter, Long> inForce);

  /**
   * Returns whether the member proposes a change immediately.
   *
   * @param lastProposedAt time of the latest proposal
   */
  default boolean proposesNow(Instant lastProposedAt) {
    return false;
  }
}
