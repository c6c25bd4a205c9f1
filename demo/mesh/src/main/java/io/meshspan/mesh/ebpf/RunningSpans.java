package io.meshspan.mesh.ebpf;

import com.sun.jna.Memory;
import io.meshspan.api.ebpf.EbpfAttributes;
import io.meshspan.mesh.ebpf.SpanCalls.Call;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Publishes the current span of each thread to the kernel, and adds the system calls that the
 * kernel recorded to a span when it leaves the thread. Does not support virtual threads, which
 * change their carrier thread.
 */
final class RunningSpans {
  // An event costs more than a shorter call.
  private static final long SHORTEST_CALL = TimeUnit.MICROSECONDS.toNanos(20);
  private static final int RADIX = 16;

  private final KernelMap running;
  private final KernelMap callsOf;
  private final SystemCalls names;
  private final ProbeSpans probes;
  private volatile boolean isClosed;
  private final ThreadLocal<OnThread> threads = ThreadLocal.withInitial(OnThread::new);

  /** Reused native memory of a thread, and the span that was last published for it. */
  private static final class OnThread {
    final Memory thread = new Memory(Integer.BYTES);
    final Memory span = new Memory(Long.BYTES);
    final Memory calls = new Memory(SpanCalls.BYTES);
    long published;
    boolean isAddingCalls;

    OnThread() {
      thread.setInt(0, KernelThreadId.current());
    }
  }

  RunningSpans(KernelMap running, KernelMap callsOf, SystemCalls names, ProbeSpans probes) {
    this.running = running;
    this.callsOf = callsOf;
    this.names = names;
    this.probes = probes;
  }

  /** Stops access to the maps before they are closed. */
  void close() {
    isClosed = true;
  }

  /** Assigns this thread's system calls to a span; an invalid span ends the assignment. */
  void attached(Span span) {
    if (isClosed) {
      return;
    }
    OnThread on = threads.get();
    SpanContext context = span.getSpanContext();
    long id = context.isValid() ? Long.parseUnsignedLong(context.getSpanId(), RADIX) : 0;
    if (id == on.published) {
      return;
    }
    if (id == 0) {
      running.remove(on.thread);
    } else {
      on.span.setLong(0, id);
      running.put(on.thread, on.span);
    }
    on.published = id;
  }

  /** Adds the recorded system calls to a span that leaves this thread. */
  void detaching(Span span) {
    OnThread on = threads.get();
    if (isClosed || on.isAddingCalls || on.published == 0 || !span.isRecording()) {
      return;
    }
    on.span.setLong(0, on.published);
    if (!callsOf.get(on.span, on.calls)) {
      return;
    }
    callsOf.remove(on.span);
    on.isAddingCalls = true; // prevents recursion by the probe's span
    try {
      addCalls(span, SpanCalls.read(on.calls));
    } finally {
      on.isAddingCalls = false;
    }
  }

  private void addCalls(Span span, SpanCalls calls) {
    Instant now = Instant.now();
    long nanoTime = System.nanoTime();
    for (Call call : calls.longest()) {
      if (call.nanos() >= SHORTEST_CALL) {
        span.addEvent(
            "ebpf.syscall",
            Attributes.of(
                EbpfAttributes.EBPF_SYSCALL_NAME, names.name(call.number()),
                EbpfAttributes.EBPF_SYSCALL_DURATION, call.nanos(),
                EbpfAttributes.EBPF_SYSCALL_RETURN_VALUE, call.returned()),
            now.minusNanos(nanoTime - call.begunNanos()));
      }
    }
    if (calls.syncs() > 0) {
      probes.hit(calls.syncs());
    }
  }
}
