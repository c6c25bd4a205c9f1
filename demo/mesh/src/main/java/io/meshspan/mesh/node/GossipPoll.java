package io.meshspan.mesh.node;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.dao.StrawPoll;
import io.meshspan.mesh.gossip.Gossip;
import io.meshspan.mesh.gossip.VoteIntention;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Map;

/** A straw poll over gossip. */
record GossipPoll(Gossip gossip) implements StrawPoll {
  @Override
  public void announce(BigInteger proposal, VoteChoice choice, double weight) {
    gossip.announceVote(proposal, choice, weight);
  }

  @Override
  public Map<VoteChoice, Double> announced(BigInteger proposal) {
    Map<VoteChoice, Double> weights = new EnumMap<>(VoteChoice.class);
    for (VoteIntention intention : gossip.intentions()) {
      if (intention.proposal().equals(proposal.toString())) {
        weights.merge(intention.choice(), intention.weight(), Double::sum);
      }
    }
    return weights;
  }

  @Override
  public void withdraw(BigInteger proposal) {
    gossip.withdrawVote(proposal);
  }
}
