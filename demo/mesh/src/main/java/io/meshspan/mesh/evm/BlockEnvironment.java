package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Digest;
import java.time.Instant;

/**
 * The block's fields that transactions can read.
 *
 * @param gasPrice base fee in wei, which every transaction pays
 * @param random value of PREVRANDAO
 */
public record BlockEnvironment(
    long number, Instant time, long gasLimit, long gasPrice, Digest random) {}
