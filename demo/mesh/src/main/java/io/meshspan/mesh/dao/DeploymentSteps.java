package io.meshspan.mesh.dao;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.contract.Account;
import io.meshspan.mesh.contract.Address;
import io.meshspan.mesh.contract.CompiledContract;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.ledger.BlockHeader;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The deployment of the community's four contracts by an account of their own. Their addresses
 * follow from its nonces, so every node knows them, and two nodes that deploy the same contract do
 * not conflict.
 *
 * @param weights votes of each member, in the order of the members
 */
public record DeploymentSteps(List<Address> members, List<Long> weights, Terms terms) {
  /** Gas limit that is sufficient for each contract. */
  public static final long GAS = 5_000_000;

  private static final Account FOUNDER = Account.named("founder");
  private static final long DELAY_BLOCKS = 1;

  /**
   * Rules of the governor.
   *
   * @param votingBlocks length of the voting period in blocks
   * @param quorumPercent share of all votes that a quorum needs
   */
  public record Terms(int votingBlocks, int quorumPercent) {}

  public DeploymentSteps {
    members = List.copyOf(members);
    weights = List.copyOf(weights);
  }

  /** Returns the account that deploys the contracts. */
  public Account founder() {
    return FOUNDER;
  }

  public Address votes() {
    return FOUNDER.address().ofContract(0);
  }

  public Address governor() {
    return FOUNDER.address().ofContract(1);
  }

  public Address parameters() {
    return FOUNDER.address().ofContract(2);
  }

  public Address reports() {
    return FOUNDER.address().ofContract(3);
  }

  /** Returns the deployment code of the next contract; empty if all are deployed. */
  public Optional<Bytes> next(EvmExecution evm, BlockHeader tip) {
    return step(evm.nonce(tip, FOUNDER.address()));
  }

  /** Returns the deployment code for a nonce of the founder; empty after the last contract. */
  Optional<Bytes> step(long nonce) {
    return switch (Math.toIntExact(nonce)) {
      case 0 ->
          deployment(
              CompiledContract.VOTES, members, weights.stream().map(BigInteger::valueOf).toList());
      case 1 ->
          deployment(
              CompiledContract.GOVERNOR,
              votes(),
              BigInteger.valueOf(DELAY_BLOCKS),
              BigInteger.valueOf(terms.votingBlocks()),
              BigInteger.valueOf(terms.quorumPercent()));
      case 2 -> deployment(CompiledContract.PARAMETERS, governor());
      case 3 -> deployment(CompiledContract.REPORTS, parameters());
      default -> Optional.empty();
    };
  }

  private static Optional<Bytes> deployment(String contract, Object... arguments) {
    return Optional.of(CompiledContract.load(contract).deployment(List.of(arguments)));
  }

  /** Returns whether all contracts are deployed. */
  public boolean isComplete(EvmExecution evm, BlockHeader tip) {
    return evm.codeSize(tip, reports()) > 0;
  }
}
