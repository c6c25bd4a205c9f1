package io.meshspan.mesh.ledger;

import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.util.List;

/**
 * The result of a transaction.
 *
 * @param gasUsed 0 if rejected
 * @param reason why it was reverted or rejected; otherwise empty
 * @param output return data, or the data of the revert
 * @param events events of a committed transaction
 */
public record Receipt(
    TransactionOutcome outcome, long gasUsed, String reason, Bytes output, List<Event> events) {
  public Receipt {
    events = List.copyOf(events);
  }

  /** An event that a contract emitted. */
  public record Event(String address, List<Digest> topics, Bytes data) {
    public Event {
      topics = List.copyOf(topics);
    }
  }

  public static Receipt rejected(String reason) {
    return new Receipt(TransactionOutcome.REJECTED, 0, reason, Bytes.empty(), List.of());
  }

  public boolean isCommitted() {
    return outcome == TransactionOutcome.COMMITTED;
  }

  public boolean isRejected() {
    return outcome == TransactionOutcome.REJECTED;
  }
}
