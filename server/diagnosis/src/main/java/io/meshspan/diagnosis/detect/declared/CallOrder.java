package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MILLI;

import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.math.BigDecimal;
import java.util.List;

/**
 * Decides whether one call had ended before another began, although their clocks may differ.
 *
 * <p>A call that sees a write cannot end before that write starts. This bounds the offset between
 * their clocks, however late their spans are. A clock may step after that, so the spans' arrivals
 * must show the same order.
 */
final class CallOrder {
  /** Some SDKs record only milliseconds. */
  private static final long RESOLUTION = MILLI;

  /** NTP slews each clock by at most 1 in 2,000. */
  private static final long DRIFT = 1_000;

  /** If a sender's least delay falls by more than this, its clock may have stepped forward. */
  private static final long STEP = 100 * MILLI;

  /** By writer and reader. */
  private final BoundedMap<List<ComparedProcess>, Lead> leads;

  /** A call with a version. */
  static final class Call {
    final ReportedValue value;
    final BigDecimal version;
    final long start;
    final boolean isWrite;
    private final String host;

    /** Its end, or later if its sender's clock has just been set back. */
    private final long safeEnd;

    // By the backend's clock: when it has probably ended, and when at the latest.
    long estimatedEnd;
    private long endedBy;

    /** Takes the calls of a process in the order of their arrival. */
    Call(ReportedValue value, BigDecimal version, long start, boolean isWrite, SpanReport report) {
      this.value = value;
      this.version = version;
      this.start = start;
      this.isWrite = isWrite;
      host = report.span().resource().text("host.name").orElse("");
      ComparedProcess sender = value.sender();
      sender.latestEnd = Math.max(sender.latestEnd, value.end());
      safeEnd = 2 * (sender.latestEnd - value.end()) + value.end();
    }

    /** Takes the last call of its batch, which had ended when the batch arrived. */
    void dateBy(ReportedValue last) {
      estimatedEnd = value.end() + value.sender().clockOffset;
      endedBy = value.at() - Math.max(0, last.end() - value.end());
    }
  }

  /**
   * The most that a reader's clock can be ahead of a writer's.
   *
   * @param at when that was seen, by the reader's clock
   * @param delay the least delay of the reader's spans until then
   */
  private record Lead(long nanos, long at, long delay, long usedAt) {
    long nanosFor(Call call) {
      return delay - call.value.sender().clockOffset > STEP
          ? Long.MAX_VALUE
          : nanos + Math.abs(call.start - at) / DRIFT;
    }
  }

  CallOrder(int maxPairs) {
    leads = new BoundedMap<>(maxPairs, Lead::usedAt, () -> {});
  }

  /** Notes that a call has got this write's version, or a later one. */
  void onSeen(Call write, Call call) {
    ReportedValue seen = call.value;
    List<ComparedProcess> pair = List.of(write.value.sender(), seen.sender());
    Lead old = leads.get(pair);
    long nanos = seen.end() - write.start;
    if (old == null || nanos < old.nanosFor(call)) {
      leads.put(pair, new Lead(nanos, call.start, seen.sender().clockOffset, seen.at()), seen.at());
    }
  }

  boolean precedes(Call earlier, Call later) {
    ComparedProcess writer = earlier.value.sender();
    ComparedProcess reader = later.value.sender();
    if (isOneProcess(writer.run, reader.run)) {
      return later.start - earlier.safeEnd > RESOLUTION;
    }
    Lead lead = leads.get(List.of(writer, reader));
    long allowed =
        !later.host.isEmpty() && later.host.equals(earlier.host)
            ? 0
            : lead == null || writer.equals(reader) ? Long.MAX_VALUE : lead.nanosFor(later);
    return later.start - earlier.value.end() - RESOLUTION > allowed
        && later.start + reader.clockOffset > earlier.endedBy
        && writer.runsBeside(reader); // else the store may have been set up again
  }

  /** The time between two calls that are in order. */
  static long gap(Call earlier, Call later) {
    long byClocks = later.start - earlier.value.end();
    long byArrivals = later.start + later.value.sender().clockOffset - earlier.estimatedEnd;
    return byClocks <= 0 || Math.abs(byClocks - byArrivals) > 10 * STEP
        ? Math.max(0, byArrivals)
        : byClocks;
  }

  /** Replicas without any ID look like one process. */
  private static boolean isOneProcess(ProcessRun one, ProcessRun other) {
    return one.identity().equals(other.identity())
        && (!one.identity().run().isBlank() || (one.equals(other) && one.node().key().isNamed()));
  }
}
