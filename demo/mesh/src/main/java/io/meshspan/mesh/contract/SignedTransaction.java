package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.ledger.TransactionType;
import java.math.BigInteger;
import java.security.SignatureException;
import java.util.Optional;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.crypto.transaction.type.Transaction1559;

/**
 * A decoded transaction and its signer.
 *
 * @param to empty to deploy a contract
 */
record SignedTransaction(
    Address from,
    long nonce,
    Optional<Address> to,
    BigInteger value,
    Bytes data,
    long gasLimit,
    BigInteger maxFee) {
  private static final long TRANSACTION_GAS = 21_000;
  private static final long DEPLOYMENT_GAS = 32_000;
  private static final long ZERO_BYTE_GAS = 4;
  private static final long BYTE_GAS = 16;
  private static final long INIT_CODE_WORD_GAS = 2;
  private static final int WORD = 32;

  /** Thrown if a transaction is invalid in any state. */
  static final class MalformedException extends Exception {
    MalformedException(String message) {
      super(message);
    }
  }

  /**
   * Decodes a transaction and recovers the signer.
   *
   * @throws MalformedException if the payload is malformed or for another chain
   */
  static SignedTransaction decode(Bytes payload) throws MalformedException {
    RawTransaction raw;
    try {
      raw = TransactionDecoder.decode("0x" + payload.hex());
    } catch (RuntimeException e) {
      throw new MalformedException("the payload is not an Ethereum transaction");
    }
    if (!(raw instanceof SignedRawTransaction signed)
        || !(raw.getTransaction() instanceof Transaction1559 content)) {
      throw new MalformedException("the transaction is not signed, or not of type 2 (EIP-1559)");
    }
    if (content.getChainId() != ChainRules.ID) {
      throw new MalformedException("the transaction is for chain " + content.getChainId());
    }
    if (!content.getAccessList().isEmpty()) {
      throw new MalformedException("access lists are not supported");
    }
    try {
      return read(signed, content);
    } catch (ArithmeticException e) {
      throw new MalformedException("a number in the transaction is out of range");
    } catch (SignatureException | RuntimeException e) {
      throw new MalformedException("the signature is invalid");
    }
  }

  private static SignedTransaction read(SignedRawTransaction signed, Transaction1559 content)
      throws SignatureException {
    String to = content.getTo();
    String data = content.getData();
    return new SignedTransaction(
        Address.parse(signed.getFrom()),
        content.getNonce().longValueExact(),
        to == null || to.isEmpty() || to.equals("0x")
            ? Optional.empty()
            : Optional.of(Address.parse(to)),
        content.getValue(),
        data == null ? Bytes.empty() : Bytes.fromHex(data),
        content.getGasLimit().longValueExact(),
        content.getMaxFeePerGas());
  }

  TransactionType type() {
    if (to.isEmpty()) {
      return TransactionType.CONTRACT_DEPLOYMENT;
    }
    return data.isEmpty() ? TransactionType.TRANSFER : TransactionType.CONTRACT_CALL;
  }

  /** Returns the gas that a transaction costs before any code runs (EIP-2028, EIP-3860). */
  static long intrinsicGas(boolean isDeployment, Bytes data) {
    long gas = TRANSACTION_GAS;
    for (byte each : data.toArray()) {
      gas += each == 0 ? ZERO_BYTE_GAS : BYTE_GAS;
    }
    int words = (data.size() + WORD - 1) / WORD;
    return isDeployment ? gas + DEPLOYMENT_GAS + words * INIT_CODE_WORD_GAS : gas;
  }
}
