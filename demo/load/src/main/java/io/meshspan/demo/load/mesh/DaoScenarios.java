package io.meshspan.demo.load.mesh;

import io.meshspan.api.dao.DaoSpans;
import io.meshspan.api.dao.ProposalCreationSpan;
import io.meshspan.api.dao.ProposalExecutionSpan;
import io.meshspan.api.dao.ProposalOutcome;
import io.meshspan.api.dao.QuorumCheckSpan;
import io.meshspan.api.dao.VoteCastingSpan;
import io.meshspan.api.dao.VoteChoice;
import io.meshspan.api.propagation.TraceContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Governance: proposals that span many traces, from creation over votes to execution. */
final class DaoScenarios extends Scenarios {
  private static final int OPEN_AT_ONCE = 5;
  private static final double QUORUM = 400;
  private static final List<String> TYPES =
      List.of("setting_change", "treasury_transfer", "membership");

  private final MeshScenarios mesh;
  private final ContractScenarios contracts;
  private final ZipfDistribution<String> accounts;
  private final Deque<Proposal> open = new ArrayDeque<>();
  private long proposals;

  DaoScenarios(
      ScenarioContext context,
      MeshScenarios mesh,
      ContractScenarios contracts,
      RandomSource values) {
    super(context);
    this.mesh = mesh;
    this.contracts = contracts;
    this.accounts = ZipfDistribution.of(0.7, values.addresses(60));
  }

  /** The next step of the proposal that has waited longest. */
  void step() {
    if (open.size() < OPEN_AT_ONCE) {
      open.addLast(create());
      return;
    }
    Proposal proposal = open.removeFirst();
    if (proposal.isDecided) {
      execute(proposal);
      return;
    }
    vote(proposal);
    if (proposal.steps % 4 == 0) {
      checkQuorum(proposal);
    }
    open.addLast(proposal);
  }

  private Proposal create() {
    SimulatedNode node = context.anyNode();
    String id = "p-" + ++proposals;
    DaoSpans spans = node.meshspan().dao();
    try (ProposalCreationSpan span = spans.proposalCreation(id, random.oneOf(TYPES))) {
      context.take(node, 900);
      span.proposer(random.oneOf(accounts));
      contracts.calls(1, node, 3);
      mesh.sendToPeers(node, "proposal", voter -> context.take(voter, 90));
      return new Proposal(id, span.trace());
    }
  }

  private void vote(Proposal proposal) {
    SimulatedNode node = context.anyNode();
    String voter = random.oneOf(accounts);
    double weight = random.around(30) / 2.0;
    VoteChoice choice = choice(random.share());
    try (VoteCastingSpan span = proposal.spansOf(node).voteCasting(proposal.id, voter, choice)) {
      context.take(node, 500);
      span.voteWeight(weight);
      contracts.calls(random.between(2, 4), node, 4);
      if (!context.fails(span, SimulatedFailure.REVERTED, "already voted")) {
        proposal.votes += weight;
      }
    }
    proposal.steps++;
  }

  private void checkQuorum(Proposal proposal) {
    SimulatedNode node = context.leader();
    boolean isReached = proposal.votes >= QUORUM;
    try (QuorumCheckSpan span =
        proposal.spansOf(node).quorumCheck(proposal.id, QUORUM, proposal.votes)) {
      context.take(node, 120);
      contracts.calls(1, node, 4);
      span.quorumReached(isReached);
    }
    proposal.isDecided = isReached || proposal.steps >= 40;
    proposal.steps++;
  }

  private void execute(Proposal proposal) {
    SimulatedNode node = context.leader();
    try (ProposalExecutionSpan span = proposal.spansOf(node).proposalExecution(proposal.id)) {
      context.take(node, 1_500);
      if (proposal.votes < QUORUM) {
        span.outcome(ProposalOutcome.EXPIRED);
        return;
      }
      contracts.calls(random.between(2, 5), node, 3);
      boolean isFailed = context.fails(span, SimulatedFailure.REVERTED, proposal.id);
      span.outcome(isFailed ? ProposalOutcome.FAILED : ProposalOutcome.EXECUTED);
    }
  }

  private static VoteChoice choice(double share) {
    return share < 0.7 ? VoteChoice.FOR : share < 0.93 ? VoteChoice.AGAINST : VoteChoice.ABSTAIN;
  }

  private static final class Proposal {
    final String id;
    final TraceContext creation;
    int steps;
    double votes;
    boolean isDecided;

    Proposal(String id, TraceContext creation) {
      this.id = id;
      this.creation = creation;
    }

    DaoSpans spansOf(SimulatedNode node) {
      return node.meshspan().dao().linkedTo(creation);
    }
  }
}
