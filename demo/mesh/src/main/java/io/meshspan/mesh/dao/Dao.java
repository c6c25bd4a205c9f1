package io.meshspan.mesh.dao;

import io.meshspan.api.Meshspan;
import io.meshspan.api.dao.ProposalExecutionSpan;
import io.meshspan.api.dao.ProposalOutcome;
import io.meshspan.api.dao.ProposalState;
import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.contract.RevertedException;
import io.meshspan.mesh.contract.Wallet;
import io.meshspan.mesh.ledger.BlockHeader;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.Receipt;
import java.math.BigInteger;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The community's governance, as seen by one member.
 *
 * <pre>{@code
 * Dao dao = Dao.of(wallet, steps, evm, ledger, meshspan);
 * dao.propose(new ParameterChange(Parameter.LOSS_WEIGHT, 2000));
 * dao.vote(proposal, VoteChoice.FOR);                     // while it is active
 * dao.settle(proposal);                                   // after the voting period
 * dao.parameters().get(Parameter.LOSS_WEIGHT);
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class Dao {
  private static final long PROPOSE_GAS = 400_000;
  private static final long VOTE_GAS = 200_000;
  private static final long EXECUTE_GAS = 300_000;

  private final Wallet wallet;
  private final DeploymentSteps steps;
  private final EvmExecution evm;
  private final Ledger ledger;
  private final Meshspan meshspan;
  private final GovernorContract governor;
  private final Proposals proposals;
  private volatile Cached cached = new Cached(Digest.ZERO, Map.of());

  /** The parameters in a state. */
  private record Cached(Digest stateRoot, Map<Parameter, Long> values) {}

  private Dao(
      Wallet wallet, DeploymentSteps steps, EvmExecution evm, Ledger ledger, Meshspan meshspan) {
    this.wallet = wallet;
    this.steps = steps;
    this.evm = evm;
    this.ledger = ledger;
    this.meshspan = meshspan;
    this.governor = new GovernorContract(evm, steps);
    this.proposals = new Proposals(governor);
  }

  /** Participates as the owner of the wallet, and finds proposals in recent blocks. */
  public static Dao of(
      Wallet wallet, DeploymentSteps steps, EvmExecution evm, Ledger ledger, Meshspan meshspan) {
    Dao dao = new Dao(wallet, steps, evm, ledger, meshspan);
    if (dao.isDeployed()) {
      dao.proposals.findRecent(ledger);
    }
    ledger.addListener(dao.proposals::find);
    return dao;
  }

  /** Returns whether the contracts are deployed. */
  public boolean isDeployed() {
    return steps.isComplete(evm, ledger.tip());
  }

  /** Returns the latest proposals, oldest first. */
  public List<Proposal> proposals() {
    return proposals.all();
  }

  /** Returns the number of proposals found in blocks. */
  public long proposalCount() {
    return proposals.count();
  }

  /** Returns the time of the latest proposal's block, or the epoch if there is none. */
  public Instant lastProposedAt() {
    return proposals.latest();
  }

  private interface Query<T> {
    T at(BlockHeader tip) throws RevertedException;
  }

  /** Empty if the governor does not know the proposal. */
  private <T> Optional<T> query(Query<T> query) {
    try {
      return Optional.of(query.at(ledger.tip()));
    } catch (RevertedException e) {
      return Optional.empty();
    }
  }

  /** Returns the number of blocks since the end of the voting period; negative before. */
  public long blocksSinceEnd(Proposal proposal) {
    return query(tip -> tip.height() - governor.deadlineOf(tip, proposal.id()))
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the state of a proposal; empty if the governor does not know it. */
  public Optional<ProposalState> stateOf(Proposal proposal) {
    return query(tip -> governor.stateOf(tip, proposal.id()));
  }

  /**
   * Returns the votes on a proposal.
   *
   * @throws RevertedException if the voting period has not begun
   */
  public VoteCount votesOn(Proposal proposal) throws RevertedException {
    return governor.votesOn(ledger.tip(), proposal.id());
  }

  /** Returns the current parameters; empty before the contracts are deployed. */
  public Map<Parameter, Long> parameters() {
    BlockHeader tip = ledger.tip();
    Cached latest = cached;
    if (latest.stateRoot().equals(tip.stateRoot())) {
      return latest.values();
    }
    Map<Parameter, Long> values = new EnumMap<>(Parameter.class);
    if (steps.isComplete(evm, tip)) {
      try {
        for (Parameter parameter : Parameter.values()) {
          values.put(parameter, governor.valueOf(tip, parameter));
        }
      } catch (RevertedException e) {
        throw new IllegalStateException("cannot read the parameters", e);
      }
    }
    cached = new Cached(tip.stateRoot(), Map.copyOf(values));
    return cached.values();
  }

  /** Proposes a change. */
  public CompletionStage<Receipt> propose(ParameterChange change) {
    BlockHeader tip = ledger.tip();
    String type = change.parameter().proposalType();
    List<Object> arguments =
        governor.proposalOf(change, type + " " + change.value() + ", at block " + tip.height());
    BigInteger id;
    try {
      id = governor.idOf(tip, arguments);
    } catch (RevertedException e) {
      return CompletableFuture.failedFuture(e);
    }
    return meshspan
        .dao()
        .root()
        .proposalCreation(id.toString(), type)
        .callAsync(
            span -> {
              span.proposer(wallet.address().toString());
              return wallet
                  .call(governor.address(), governor.propose(arguments), PROPOSE_GAS)
                  .thenApply(receipt -> record(receipt, span::failed));
            });
  }

  private static Receipt record(Receipt receipt, Consumer<String> failed) {
    if (!receipt.isCommitted()) {
      failed.accept(receipt.reason());
    }
    return receipt;
  }

  /** Returns the current voting power of this member. */
  public double weight() {
    return query(tip -> governor.weightNow(tip, wallet.address())).orElse(0.0);
  }

  /** Returns whether this member created the proposal. */
  public boolean isProposer(Proposal proposal) {
    return query(tip -> governor.isProposer(tip, proposal.id(), wallet.address())).orElse(false);
  }

  /** Returns whether this member's vote is in a block. */
  public boolean hasVoted(Proposal proposal) {
    return query(tip -> governor.hasVoted(tip, proposal.id(), wallet.address())).orElse(false);
  }

  /** Votes with the voting power at the proposal's snapshot. */
  public CompletionStage<Receipt> vote(Proposal proposal, VoteChoice choice) {
    double weight;
    try {
      weight = governor.weightOf(ledger.tip(), proposal.id(), wallet.address());
    } catch (RevertedException e) {
      return CompletableFuture.failedFuture(e);
    }
    return meshspan
        .dao()
        .root()
        .linkedTo(proposal.cause())
        .voteCasting(proposal.id().toString(), wallet.address().toString(), choice)
        .callAsync(
            span -> {
              span.voteWeight(weight);
              return wallet
                  .call(governor.address(), governor.castVote(proposal.id(), choice), VOTE_GAS)
                  .thenApply(receipt -> record(receipt, span::failed));
            });
  }

  /** Checks the quorum after the voting period, and executes the proposal if it succeeded. */
  public CompletionStage<ProposalOutcome> settle(Proposal proposal) {
    return meshspan
        .dao()
        .root()
        .linkedTo(proposal.cause())
        .proposalExecution(proposal.id().toString())
        .proposalChange(proposal.change().call())
        .callAsync(
            span -> {
              try {
                checkQuorum(proposal, votesOn(proposal));
              } catch (RevertedException e) {
                return CompletableFuture.failedFuture(e);
              }
              if (isIn(proposal, ProposalState.SUCCEEDED)) {
                return execute(proposal, span);
              }
              // An earlier leader's execution may have just landed.
              ProposalOutcome outcome =
                  isIn(proposal, ProposalState.DEFEATED)
                      ? ProposalOutcome.DEFEATED
                      : ProposalOutcome.FAILED;
              span.outcome(outcome);
              return CompletableFuture.completedFuture(outcome);
            });
  }

  private void checkQuorum(Proposal proposal, VoteCount votes) {
    meshspan
        .dao()
        .linkedTo(proposal.cause())
        .quorumCheck(proposal.id().toString(), votes.quorum(), votes.received())
        .run(span -> span.quorumReached(votes.isQuorumReached()));
  }

  private boolean isIn(Proposal proposal, ProposalState state) {
    return stateOf(proposal).equals(Optional.of(state));
  }

  private CompletionStage<ProposalOutcome> execute(Proposal proposal, ProposalExecutionSpan span) {
    return wallet
        .call(governor.address(), governor.execute(proposal), EXECUTE_GAS)
        .thenApply(
            receipt -> {
              // Another node may have executed it first, so this transaction may have failed.
              boolean isExecuted = isIn(proposal, ProposalState.EXECUTED);
              if (!isExecuted) {
                span.failed(receipt.reason());
              }
              ProposalOutcome outcome =
                  isExecuted ? ProposalOutcome.EXECUTED : ProposalOutcome.FAILED;
              span.outcome(outcome);
              return outcome;
            });
  }
}
