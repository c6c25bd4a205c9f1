package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;

/**
 * An account that signs transactions. Thread-safe.
 *
 * <p>The reference mesh derives keys from names, so that every node knows the members' addresses.
 * These keys are not secret; accounts with real value need random ones.
 */
public final class Account {
  private final Credentials credentials;

  private Account(Credentials credentials) {
    this.credentials = credentials;
  }

  public static Account named(String name) {
    byte[] key = Hash.sha3(("meshspan reference mesh: " + name).getBytes(StandardCharsets.UTF_8));
    return new Account(Credentials.create(ECKeyPair.create(key)));
  }

  public Address address() {
    return Address.parse(credentials.getAddress());
  }

  /**
   * Signs an EIP-1559 transaction and returns its encoding.
   *
   * @param nonce number of transactions that the account made before
   * @param to empty to deploy a contract
   * @param value in wei
   */
  public Bytes sign(long nonce, Optional<Address> to, BigInteger value, Bytes data, long gasLimit) {
    RawTransaction transaction =
        RawTransaction.createTransaction(
            ChainRules.ID,
            BigInteger.valueOf(nonce),
            BigInteger.valueOf(gasLimit),
            to.map(Address::toString).orElse(""),
            value,
            data.hex(),
            BigInteger.ZERO,
            ChainRules.GAS_PRICE);
    return Bytes.of(TransactionEncoder.signMessage(transaction, credentials));
  }
}
