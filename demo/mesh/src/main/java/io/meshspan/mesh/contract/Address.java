package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import java.math.BigInteger;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Keys;

/**
 * Address of an account or contract.
 *
 * @param bytes 20 bytes
 */
public record Address(Bytes bytes) {
  private static final int SIZE = 20;
  static final Address ZERO = new Address(Bytes.of(new byte[SIZE]));

  public Address {
    if (bytes.size() != SIZE) {
      throw new IllegalArgumentException("an address must have 20 bytes, got " + bytes.size());
    }
  }

  /** Parses 40 hexadecimal digits with an optional prefix 0x. */
  public static Address parse(String hex) {
    return new Address(Bytes.fromHex(hex));
  }

  /** Returns the address of the contract that this account deploys with this nonce. */
  public Address ofContract(long nonce) {
    return new Address(
        Bytes.of(
            ContractUtils.generateContractAddress(bytes.toArray(), BigInteger.valueOf(nonce))));
  }

  /** Returns 0x and 40 digits, with the EIP-55 checksum. */
  @Override
  public String toString() {
    return Keys.toChecksumAddress("0x" + bytes.hex());
  }
}
