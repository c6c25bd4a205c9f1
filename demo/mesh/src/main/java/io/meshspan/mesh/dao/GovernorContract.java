package io.meshspan.mesh.dao;

import io.meshspan.api.dao.ProposalState;
import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.contract.Address;
import io.meshspan.mesh.contract.CompiledContract;
import io.meshspan.mesh.contract.ContractFunction;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.contract.Keccak;
import io.meshspan.mesh.contract.RevertedException;
import io.meshspan.mesh.ledger.BlockHeader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes calls of the governance contracts, and reads their state. Thread-safe. */
final class GovernorContract {
  /** In the order of IGovernor's ProposalState. */
  private static final List<ProposalState> STATES =
      List.of(
          ProposalState.PENDING,
          ProposalState.ACTIVE,
          ProposalState.CANCELED,
          ProposalState.DEFEATED,
          ProposalState.SUCCEEDED,
          ProposalState.QUEUED,
          ProposalState.EXPIRED,
          ProposalState.EXECUTED);

  /** In the order of GovernorCountingSimple's VoteType. */
  private static final List<VoteChoice> CHOICES =
      List.of(VoteChoice.AGAINST, VoteChoice.FOR, VoteChoice.ABSTAIN);

  private static final int DECIMALS = 18;

  private final EvmExecution evm;
  private final DeploymentSteps steps;
  private final CompiledContract governor = CompiledContract.load(CompiledContract.GOVERNOR);
  private final CompiledContract votes = CompiledContract.load(CompiledContract.VOTES);
  private final CompiledContract parameters = CompiledContract.load(CompiledContract.PARAMETERS);

  GovernorContract(EvmExecution evm, DeploymentSteps steps) {
    this.evm = evm;
    this.steps = steps;
  }

  Address address() {
    return steps.governor();
  }

  /** Returns the arguments of {@code propose}. */
  List<Object> proposalOf(ParameterChange change, String description) {
    Bytes call =
        parameters
            .function(change.parameter().setter())
            .call(List.of(BigInteger.valueOf(change.value())));
    return List.of(
        List.of(steps.parameters()), List.of(BigInteger.ZERO), List.of(call), description);
  }

  Bytes propose(List<Object> arguments) {
    return governor.function("propose").call(arguments);
  }

  /** Returns the arguments of {@code propose}; empty for a call of another function. */
  Optional<List<Object>> argumentsOfProposal(Bytes call) {
    ContractFunction propose = governor.function("propose");
    return call.startsWith(propose.selector())
        ? Optional.of(propose.argumentsOf(call))
        : Optional.empty();
  }

  Bytes castVote(BigInteger id, VoteChoice choice) {
    BigInteger support = BigInteger.valueOf(CHOICES.indexOf(choice));
    return governor.function("castVote").call(List.of(id, support));
  }

  Bytes execute(Proposal proposal) {
    return governor.function("execute").call(withDescriptionHash(proposal.arguments()));
  }

  /** Functions other than {@code propose} take the hash of the description. */
  private static List<Object> withDescriptionHash(List<Object> proposal) {
    List<Object> arguments = new ArrayList<>(proposal);
    byte[] description = proposal.get(3).toString().getBytes(StandardCharsets.UTF_8);
    arguments.set(3, Keccak.hash(Bytes.of(description)));
    return arguments;
  }

  /** Returns the parameter change that a call makes, if any. */
  Optional<ParameterChange> changeOf(Bytes call) {
    for (Parameter parameter : Parameter.values()) {
      ContractFunction setter = parameters.function(parameter.setter());
      if (call.startsWith(setter.selector())) {
        BigInteger value = (BigInteger) setter.argumentsOf(call).get(0);
        return value.bitLength() < Long.SIZE
            ? Optional.of(new ParameterChange(parameter, value.longValueExact()))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  BigInteger idOf(BlockHeader at, List<Object> arguments) throws RevertedException {
    return view(at, "hashProposal", withDescriptionHash(arguments).toArray());
  }

  ProposalState stateOf(BlockHeader at, BigInteger id) throws RevertedException {
    return STATES.get(view(at, "state", id).intValueExact());
  }

  boolean hasVoted(BlockHeader at, BigInteger id, Address voter) throws RevertedException {
    return view(at, "hasVoted", id, voter).signum() > 0;
  }

  boolean isProposer(BlockHeader at, BigInteger id, Address member) throws RevertedException {
    return view(at, "proposalProposer", id).equals(new BigInteger(1, member.bytes().toArray()));
  }

  long deadlineOf(BlockHeader at, BigInteger id) throws RevertedException {
    return view(at, "proposalDeadline", id).longValueExact();
  }

  double weightOf(BlockHeader at, BigInteger id, Address voter) throws RevertedException {
    BigInteger snapshot = view(at, "proposalSnapshot", id);
    return whole(view(at, steps.votes(), votes.function("getPastVotes"), voter, snapshot));
  }

  double weightNow(BlockHeader at, Address voter) throws RevertedException {
    return whole(view(at, steps.votes(), votes.function("getVotes"), voter));
  }

  VoteCount votesOn(BlockHeader at, BigInteger id) throws RevertedException {
    BigInteger quorum = view(at, "quorum", view(at, "proposalSnapshot", id));
    ContractFunction function = governor.function("proposalVotes");
    List<Object> sums = function.returned(evm.view(at, address(), function.call(List.of(id))));
    return new VoteCount(
        whole((BigInteger) sums.get(0)),
        whole((BigInteger) sums.get(1)),
        whole((BigInteger) sums.get(2)),
        whole(quorum));
  }

  long valueOf(BlockHeader at, Parameter parameter) throws RevertedException {
    return view(at, steps.parameters(), parameters.function(parameter.getter())).longValueExact();
  }

  private BigInteger view(BlockHeader at, String function, Object... arguments)
      throws RevertedException {
    return view(at, address(), governor.function(function), arguments);
  }

  private BigInteger view(
      BlockHeader at, Address contract, ContractFunction function, Object... arguments)
      throws RevertedException {
    return function.returnedNumber(evm.view(at, contract, function.call(List.of(arguments))));
  }

  private static double whole(BigInteger votes) {
    return new BigDecimal(votes, DECIMALS).doubleValue();
  }
}
