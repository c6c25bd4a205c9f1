package io.meshspan.mesh.ebpf;

import com.sun.jna.Pointer;
import java.util.ArrayList;
import java.util.List;

/** Reads the kernel's ring buffer of disk syncs. Not thread-safe. */
final class SyncRing implements AutoCloseable {
  // struct sync of syscalls.bpf.c
  private static final int SPAN = 0;
  private static final int BEGUN = 8;
  private static final int NANOS = 16;
  private static final int RETURNED = 24;
  private static final int THREAD = 32;
  private static final int NUMBER = 36;

  private final List<Sync> buffer = new ArrayList<>();
  // A field, as native code needs the reference.
  private final Libbpf.Sample sample =
      (context, data, size) -> {
        buffer.add(
            new Sync(
                data.getLong(SPAN) != 0,
                data.getLong(BEGUN),
                data.getLong(NANOS),
                data.getLong(RETURNED),
                data.getInt(THREAD),
                data.getInt(NUMBER)));
        return 0;
      };
  private final Pointer ring;

  /**
   * A disk sync.
   *
   * @param isInSpan whether a span was running on its thread
   * @param begunNanos start by {@link System#nanoTime}
   * @param nanos duration
   * @param returned 0, or a negative errno
   * @param thread kernel's thread ID
   * @param number number of the system call
   */
  record Sync(
      boolean isInSpan, long begunNanos, long nanos, long returned, int thread, int number) {}

  /**
   * @throws EbpfUnavailableException if the buffer cannot be mapped
   */
  SyncRing(KernelMap map) throws EbpfUnavailableException {
    ring = Libbpf.ring_buffer__new(map.descriptor(), sample, null, null);
    if (ring == null) {
      throw new EbpfUnavailableException("cannot map the ring buffer");
    }
  }

  /** Returns the syncs since the last call. */
  List<Sync> read() {
    Libbpf.ring_buffer__consume(ring);
    List<Sync> syncs = List.copyOf(buffer);
    buffer.clear();
    return syncs;
  }

  @Override
  public void close() {
    Libbpf.ring_buffer__free(ring);
  }
}
