package io.meshspan.mesh.dao;

import io.meshspan.api.Meshspan;
import io.meshspan.api.dao.ProposalOutcome;
import io.meshspan.api.dao.ProposalState;
import io.meshspan.api.dao.VoteChoice;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Votes on open proposals. On the leader, also makes proposals periodically and settles those whose
 * voting period has ended. Rounds must run on one thread.
 */
public final class GovernanceTask {
  private static final Logger LOG = LoggerFactory.getLogger(GovernanceTask.class);

  /** Proposals that were defeated more blocks ago were settled by an earlier leader. */
  private static final long SETTLE_WITHIN_BLOCKS = 20;

  private static final int EXECUTION_ATTEMPTS = 3;

  private final Dao dao;
  private final VotingPolicy policy;
  private final StrawPoll poll;
  private final Meshspan meshspan;
  private final Clock clock;
  private final Duration proposalInterval;
  private final Set<String> pending = ConcurrentHashMap.newKeySet();
  private final Set<BigInteger> settled = ConcurrentHashMap.newKeySet();
  private final Map<BigInteger, Integer> failures = new ConcurrentHashMap<>();
  // Empty for proposals that this member does not vote on.
  private final Map<BigInteger, Optional<VoteChoice>> choices = new HashMap<>();
  private Map<Proposal, ProposalState> lastStates = Map.of();

  /**
   * @param proposalInterval time from a proposal to the next one
   */
  public GovernanceTask(
      Dao dao,
      VotingPolicy policy,
      StrawPoll poll,
      Meshspan meshspan,
      Clock clock,
      Duration proposalInterval) {
    this.poll = poll;
    this.dao = dao;
    this.policy = policy;
    this.meshspan = meshspan;
    this.clock = clock;
    this.proposalInterval = proposalInterval;
  }

  /** Runs a round on any member. */
  public void round() {
    if (dao.isDeployed()) {
      Map<Proposal, ProposalState> states = states();
      states.forEach(this::announceChoice);
      states.forEach(this::voteIfActive);
      for (ProposalState state : ProposalState.values()) {
        long count = states.values().stream().filter(state::equals).count();
        meshspan.dao().recordProposals(count, state);
      }
    }
  }

  /** Runs a round on the leader. */
  public void leaderRound() {
    round();
    if (!dao.isDeployed()) {
      return;
    }
    Map<Proposal, ProposalState> states = states();
    states.forEach(this::settleIfEnded);
    Duration age = Duration.between(dao.lastProposedAt(), clock.instant());
    boolean isDue =
        states.values().stream().noneMatch(GovernanceTask::isOpen)
            && age.compareTo(proposalInterval) >= 0;
    if (isDue || policy.proposesNow(dao.lastProposedAt())) {
      once(
          "the proposal",
          () -> dao.propose(policy.nextProposal(dao.proposalCount(), dao.parameters())));
    }
  }

  /** Queries the states of all proposals, except for final ones. */
  private Map<Proposal, ProposalState> states() {
    Map<Proposal, ProposalState> states = new LinkedHashMap<>();
    for (Proposal proposal : dao.proposals()) {
      ProposalState last = lastStates.get(proposal);
      if (last == ProposalState.EXECUTED || last == ProposalState.DEFEATED) {
        states.put(proposal, last);
      } else {
        dao.stateOf(proposal).ifPresent(state -> states.put(proposal, state));
      }
    }
    lastStates = states;
    return states;
  }

  private static boolean isOpen(ProposalState state) {
    return state == ProposalState.PENDING || state == ProposalState.ACTIVE;
  }

  private void announceChoice(Proposal proposal, ProposalState state) {
    if (!isOpen(state)) {
      if (choices.remove(proposal.id()) != null) {
        poll.withdraw(proposal.id());
      }
      return;
    }
    double weight = dao.weight();
    if (!choices.containsKey(proposal.id()) && weight > 0) {
      Optional<VoteChoice> choice = choiceOn(proposal);
      choices.put(proposal.id(), choice);
      choice.ifPresent(known -> poll.announce(proposal.id(), known, weight));
    }
  }

  private Optional<VoteChoice> choiceOn(Proposal proposal) {
    if (dao.isProposer(proposal)) {
      return Optional.of(VoteChoice.FOR);
    }
    return policy.participates() ? Optional.of(policy.choose(proposal.change())) : Optional.empty();
  }

  private void voteIfActive(Proposal proposal, ProposalState state) {
    if (state == ProposalState.ACTIVE && !dao.hasVoted(proposal)) {
      choices
          .getOrDefault(proposal.id(), choiceOn(proposal))
          .map(own -> own == VoteChoice.ABSTAIN ? majorityOn(proposal) : own)
          .ifPresent(
              choice -> once("the vote on " + proposal.id(), () -> dao.vote(proposal, choice)));
    }
  }

  /** A member without a preference follows the majority of the others. */
  private VoteChoice majorityOn(Proposal proposal) {
    Map<VoteChoice, Double> weights = poll.announced(proposal.id());
    double lead =
        weights.getOrDefault(VoteChoice.FOR, 0.0) - weights.getOrDefault(VoteChoice.AGAINST, 0.0);
    if (lead == 0) {
      return VoteChoice.ABSTAIN;
    }
    return lead > 0 ? VoteChoice.FOR : VoteChoice.AGAINST;
  }

  private void settleIfEnded(Proposal proposal, ProposalState state) {
    boolean isUnsettled =
        state == ProposalState.SUCCEEDED
            || (state == ProposalState.DEFEATED
                && dao.blocksSinceEnd(proposal) <= SETTLE_WITHIN_BLOCKS);
    if (isUnsettled && settled.add(proposal.id())) {
      once(
          "the execution of " + proposal.id(),
          () ->
              dao.settle(proposal)
                  .whenComplete(
                      (outcome, failure) -> {
                        if (failure != null || isRetried(proposal, outcome)) {
                          settled.remove(proposal.id());
                        }
                      }));
    }
  }

  private boolean isRetried(Proposal proposal, ProposalOutcome outcome) {
    return outcome == ProposalOutcome.FAILED
        && failures.merge(proposal.id(), 1, Integer::sum) < EXECUTION_ATTEMPTS;
  }

  /** Starts the work, unless it is pending. */
  private void once(String what, Supplier<CompletionStage<?>> work) {
    if (!pending.add(what)) {
      return;
    }
    CompletionStage<?> result;
    try {
      result = work.get();
    } catch (RuntimeException e) {
      pending.remove(what);
      throw e;
    }
    var unused =
        result.whenComplete(
            (value, failure) -> {
              pending.remove(what);
              if (failure != null) {
                LOG.warn("{} failed: {}", what, failure.toString());
              }
            });
  }
}
