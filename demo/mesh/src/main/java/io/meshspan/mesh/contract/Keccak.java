package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import org.web3j.crypto.Hash;

/** Keccak-256, the hash function of Ethereum. Its padding differs from SHA3-256. */
public final class Keccak {
  private Keccak() {}

  public static Bytes hash(Bytes content) {
    return Bytes.of(Hash.sha3(content.toArray()));
  }
}
