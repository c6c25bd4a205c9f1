package io.meshspan.mesh.dao;

/**
 * The votes on a proposal, in whole votes.
 *
 * @param quorum votes needed, in favour or abstaining
 */
public record VoteCount(double votesAgainst, double votesFor, double abstaining, double quorum) {
  /** Returns the votes that count towards the quorum. */
  public double received() {
    return votesFor + abstaining;
  }

  public boolean isQuorumReached() {
    return received() >= quorum;
  }
}
