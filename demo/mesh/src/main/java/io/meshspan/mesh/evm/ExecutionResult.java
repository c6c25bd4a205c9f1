package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.util.List;
import java.util.Optional;

/**
 * The result of a transaction or call.
 *
 * @param isValid false if no block may contain the transaction; the state is then unchanged
 * @param error error in geth's words; empty if successful
 * @param output return data, or the data of the revert
 * @param changes changes of the state, in the format of {@link StateStore}
 * @param frame outermost call frame; empty if not recorded
 */
public record ExecutionResult(
    boolean isValid,
    long gasUsed,
    String error,
    Bytes output,
    List<Event> events,
    Bytes changes,
    Optional<CallFrame> frame) {

  /** An event that a contract emitted. */
  public record Event(Bytes address, List<Digest> topics, Bytes data) {}
}
