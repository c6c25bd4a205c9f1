package io.meshspan.mesh.contract;

import java.math.BigInteger;

/** Constants of the chain. */
final class ChainRules {
  /** EIP-155 chain ID. It prevents a transaction from being replayed on another chain. */
  static final long ID = 1_707_300;

  /**
   * Fixed price per unit of gas, in wei. It is burnt like Ethereum's base fee; there are no tips.
   */
  static final BigInteger GAS_PRICE = BigInteger.valueOf(1_000_000_000);

  /** Gas limit of a transaction. */
  static final long MAX_GAS = 30_000_000;

  /** Initial balance of each member, in wei: 1000 ether. */
  static final BigInteger ENDOWMENT = BigInteger.TEN.pow(21);

  private ChainRules() {}
}
