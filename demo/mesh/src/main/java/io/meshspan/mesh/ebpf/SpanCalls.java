package io.meshspan.mesh.ebpf;

import com.sun.jna.Pointer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The system calls of a span: {@code struct calls} in syscalls.bpf.c.
 *
 * @param syncs number of syncs by the C library
 * @param longest the longest calls, in order of their start
 */
record SpanCalls(long syncs, List<Call> longest) {
  private static final int KEPT = 8;
  private static final int SYNCS = 8;
  private static final int FIRST_CALL = 16;
  private static final int CALL_BYTES = 32;

  /** Size of the struct. */
  static final int BYTES = FIRST_CALL + KEPT * CALL_BYTES;

  /**
   * A system call.
   *
   * @param begunNanos start by {@link System#nanoTime()}
   * @param nanos duration
   * @param returned return value; a negative errno on failure
   */
  record Call(long begunNanos, long nanos, long returned, int number) {}

  static SpanCalls read(Pointer memory) {
    List<Call> calls = new ArrayList<>(KEPT);
    for (int i = 0; i < KEPT; i++) {
      long at = FIRST_CALL + (long) i * CALL_BYTES;
      long nanos = memory.getLong(at + 8);
      if (nanos > 0) { // otherwise the slot is empty
        calls.add(
            new Call(
                memory.getLong(at), nanos, memory.getLong(at + 16), (int) memory.getLong(at + 24)));
      }
    }
    calls.sort(Comparator.comparingLong(Call::begunNanos));
    return new SpanCalls(memory.getLong(SYNCS), List.copyOf(calls));
  }
}
