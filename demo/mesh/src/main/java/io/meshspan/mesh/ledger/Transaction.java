package io.meshspan.mesh.ledger;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.time.Instant;

/**
 * A transaction.
 *
 * @param submittedAt time by the submitter's clock, in milliseconds
 * @param trace context of the submitting span; every node continues its trace
 * @param payload content for the {@link TransactionExecutor}
 */
public record Transaction(
    TransactionType type, Instant submittedAt, TraceContext trace, Bytes payload) {
  /** A block with one such transaction fits a frame. */
  public static final int MAX_PAYLOAD_BYTES = 22 * 1024;

  public Transaction {
    submittedAt = Instant.ofEpochMilli(submittedAt.toEpochMilli());
    if (payload.isEmpty() || payload.size() > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "payload of " + payload.size() + " bytes; allowed are 1 to " + MAX_PAYLOAD_BYTES);
    }
  }

  /** Returns the hash of type and payload; independent of trace and time. */
  public Digest id() {
    return Digest.sha256(Bytes.of(new byte[] {type.code()}), payload);
  }
}
