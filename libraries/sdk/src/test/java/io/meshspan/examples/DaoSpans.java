package io.meshspan.examples;

import io.meshspan.api.dao.ProposalOutcome;
import io.meshspan.api.dao.VoteChoice;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.sdk.MeshspanSdk;
import java.util.Map;

public final class DaoSpans {
  public static void main(String[] arguments) {
    String id = "proposal-1";
    Map<String, Double> weights = Map.of("0xa1", 40.0, "0xb2", 25.0);
    double quorum = 50;
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      var dao = sdk.meshspan().dao();
      // Store this context with the proposal.
      TraceContext proposal = dao.proposalCreation(id, "setting_change").call(span -> span.trace());

      double votes = 0;
      for (var voter : weights.entrySet()) {
        try (var vote = dao.linkedTo(proposal).voteCasting(id, voter.getKey(), VoteChoice.FOR)) {
          vote.voteWeight(voter.getValue());
          votes += voter.getValue();
        }
      }

      boolean reached = votes >= quorum;
      try (var execution = dao.linkedTo(proposal).proposalExecution(id)) {
        dao.linkedTo(proposal).quorumCheck(id, quorum, votes).quorumReached(reached).close();
        execution.outcome(reached ? ProposalOutcome.EXECUTED : ProposalOutcome.DEFEATED);
      }
    }
  }
}
