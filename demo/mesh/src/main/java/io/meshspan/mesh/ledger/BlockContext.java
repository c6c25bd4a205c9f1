package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Digest;
import java.time.Instant;

/**
 * The part of a block's header that is known before its execution.
 *
 * @param parent hash of the previous block
 */
public record BlockContext(long height, Instant time, Digest parent) {}
