package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import java.math.BigInteger;
import java.util.Optional;

/**
 * An unsigned transaction, or a call.
 *
 * @param to empty to create a contract
 * @param value in wei
 */
public record EvmMessage(
    Bytes from, Optional<Bytes> to, BigInteger value, Bytes data, long gasLimit, long nonce) {}
