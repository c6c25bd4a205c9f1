package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import java.math.BigInteger;
import java.util.List;

/**
 * A call frame. As in geth's call tracer, the gas of the outermost frame is that of the
 * transaction, including intrinsic gas and refunds.
 *
 * @param creates whether it creates a contract
 * @param to called address; zeros if a creation failed before it had one
 * @param output return data; the code of a created contract
 * @param value in wei
 * @param gasUsed includes inner calls
 * @param error error in geth's words; empty if successful
 * @param calls inner calls in order
 */
public record CallFrame(
    boolean creates,
    Bytes to,
    Bytes input,
    Bytes output,
    BigInteger value,
    long gasLimit,
    long gasUsed,
    String error,
    List<CallFrame> calls) {

  CallFrame withGas(long limit, long used) {
    return new CallFrame(creates, to, input, output, value, limit, used, error, calls);
  }
}
