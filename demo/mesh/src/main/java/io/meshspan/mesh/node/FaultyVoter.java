package io.meshspan.mesh.node;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.dao.Parameter;
import io.meshspan.mesh.dao.ParameterChange;
import io.meshspan.mesh.dao.VotingPolicy;
import java.time.Instant;
import java.util.Map;

/**
 * Fault injection: a member that votes on no proposals of others. It proposes something itself at
 * once, so that there is a vote to miss.
 */
record FaultyVoter(VotingPolicy voter, NodeFaults faults) implements VotingPolicy {
  @Override
  public boolean participates() {
    return !faults.isOn(NodeFault.MISSED_QUORUM) && voter.participates();
  }

  @Override
  public boolean proposesNow(Instant lastProposedAt) {
    return faults.since(NodeFault.MISSED_QUORUM).filter(lastProposedAt::isBefore).isPresent()
        || voter.proposesNow(lastProposedAt);
  }

  @Override
  public VoteChoice choose(ParameterChange change) {
    return voter.choose(change);
  }

  @Override
  public ParameterChange nextProposal(long number, Map<Parameter, Long> inForce) {
    return voter.nextProposal(number, inForce);
  }
}
