package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.ledger.Transaction;
import io.meshspan.mesh.ledger.TransactionType;
import java.util.Optional;

/**
 * A call of a contract.
 *
 * @param call selector and arguments
 */
public record ContractCall(Address contract, Bytes call) {
  /** Decodes the call in a transaction; empty if it calls no contract. */
  public static Optional<ContractCall> of(Transaction transaction) {
    if (transaction.type() != TransactionType.CONTRACT_CALL) {
      return Optional.empty();
    }
    try {
      SignedTransaction signed = SignedTransaction.decode(transaction.payload());
      return signed.to().map(to -> new ContractCall(to, signed.data()));
    } catch (SignedTransaction.MalformedException e) {
      return Optional.empty();
    }
  }
}
