/**
 * Contracts in the EVM: execution of the ledger's transactions with Ethereum's gas costs, and a
 * span per call frame. The contracts are in {@code src/main/solidity}; their ABI and bytecode are
 * resources of this package.
 */
package io.meshspan.mesh.contract;
