package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether one call had ended before another began, although their clocks may differ.
 *
 * <p>A call that sees a write cannot end before that write starts. This bounds the offset between
 * their clocks, however late their spans are. A clock may step at any time, so the offset must be
 * bounded before and after the two calls, and the spans' arrivals must show the same order.
 */
final class CallOrder {
  /** Some SDKs record only milliseconds. */
  private static final long RESOLUTION = MILLI;

  /** NTP slews each clock by at most 1 in 2,000. */
  private static final long DRIFT = 1_000;

  /** If a sender's least delay falls by more than this, its clock may have stepped forward. */
  private static final long STEP = 100 * MILLI;

  /** By default, exporters hold a span for up to this time. */
  private static final long BATCH = 5 * SECOND;

  /** An older offset may be from before a step. */
  private static final long PERIOD = 5 * SECOND;

  /** By writer and reader. */
  private final BoundedMap<List<ComparedProcess>, Pair> pairs;

  /** A call with a version. */
  static final class Call {
    final ReportedValue value;
    final BigDecimal version;
    final long start;
    private final String host;
    private final long earlierDelay;

    // By the backend's clock: when it has probably ended, and when at the latest.
    long estimatedEnd;
    private long endedBy;

    /** Takes the calls of a process in the order of their arrival. */
    Call(ReportedValue value, BigDecimal version, long start, SpanReport report) {
      this.value = value;
      this.version = version;
      this.start = start;
      host = report.span().resource().text("host.name").orElse("");
      ComparedProcess sender = value.sender();
      earlierDelay = sender.earlierClockOffset;
      sender.latestEnd = Math.max(sender.latestEnd, value.end());
      long disorder = sender.latestEnd - value.end();
      if (disorder >= sender.disorder || value.at() - sender.disorderAt > MINUTE) {
        sender.disorder = disorder;
        sender.disorderAt = value.at();
      }
    }

    /** Takes the last call of its batch, which had ended when the batch arrived. */
    void dateBy(ReportedValue last) {
      estimatedEnd = value.end() + value.sender().clockOffset;
      endedBy = value.at() - Math.max(0, last.end() - value.end() - value.sender().disorder);
    }

    private long startedBy() {
      return start + value.sender().clockOffset;
    }
  }

  /**
   * A write and a later call that has seen it.
   *
   * @param delay the least delay of the reader's spans until then
   */
  private record Sighting(long writeStart, long readEnd, long delay) {
    static Sighting of(Call write, Call read) {
      long delay = read.value.sender().clockOffset;
      // A read that seems late may be from after its clock was set back.
      return new Sighting(write.start, Math.max(read.value.end(), read.endedBy - delay), delay);
    }

    /** The most that the reader's clock can be ahead of the writer's. */
    long lead() {
      return readEnd - writeStart;
    }

    boolean proves(Call earlier, Call later) {
      long drift = Math.abs(later.start - readEnd) / DRIFT;
      return byClocks(earlier, later) > lead() + drift + RESOLUTION;
    }
  }

  /** The sightings of two clients with the least lead, in their last two periods. */
  private static final class Pair {
    final List<Sighting> best = new ArrayList<>(2);
    long periodStart;
    long usedAt;
  }

  CallOrder(int maxPairs) {
    pairs = new BoundedMap<>(maxPairs, it -> it.usedAt, () -> {});
  }

  /** Notes that a call has got this write's version, or a later one. */
  void onSeen(Call write, Call read) {
    long now = read.value.at();
    Pair pair =
        pairs.getOrAdd(List.of(write.value.sender(), read.value.sender()), any -> new Pair(), now);
    pair.usedAt = now;
    Sighting sighting = Sighting.of(write, read);
    if (pair.best.isEmpty() || sighting.readEnd() - pair.periodStart > PERIOD) {
      pair.periodStart = sighting.readEnd();
      pair.best.add(0, sighting);
      pair.best.subList(Math.min(2, pair.best.size()), pair.best.size()).clear();
    } else if (sighting.readEnd() >= pair.periodStart
        && sighting.lead() < pair.best.get(0).lead()) {
      pair.best.set(0, sighting);
    }
  }

  /** Whether they are in this order by all that is known so far. */
  boolean precedes(Call earlier, Call later) {
    ComparedProcess writer = earlier.value.sender();
    ComparedProcess reader = later.value.sender();
    if (isOneProcess(writer.run, reader.run)) {
      // A clock that is set back puts spans out of order. One that steps forward shortens delays.
      long forward =
          earlier.earlierDelay == Long.MAX_VALUE ? 0 : earlier.earlierDelay - reader.clockOffset;
      return byClocks(earlier, later) > RESOLUTION + 2 * (reader.disorder + forward);
    }
    Pair pair = writer.equals(reader) ? null : pairs.get(List.of(writer, reader));
    return later.startedBy() > earlier.endedBy
        && (isOneHost(earlier, later)
            ? byClocks(earlier, later) > RESOLUTION
            : pair != null
                && pair.best.stream()
                    .filter(it -> it.writeStart() <= earlier.start)
                    .filter(it -> it.delay() - reader.clockOffset < STEP)
                    .anyMatch(it -> it.proves(earlier, later)));
  }

  /** Whether no step of a clock can explain that one call {@link #precedes} the other. */
  static boolean isCertain(Call earlier, Call later) {
    return isOneProcess(earlier.value.sender().run, later.value.sender().run)
        || isOneHost(earlier, later)
        || later.startedBy() - earlier.endedBy > BATCH;
  }

  /** Whether a read of a write shows that the clocks still agreed after the two calls. */
  static boolean confirms(Call write, Call read, Call earlier, Call later) {
    return write.value.sender().equals(earlier.value.sender())
        && read.value.sender().equals(later.value.sender())
        && write.start > earlier.value.end() + 2 * write.value.sender().disorder
        && read.start > later.start
        && Sighting.of(write, read).proves(earlier, later);
  }

  /** The time between two calls that are in order. */
  static long gap(Call earlier, Call later) {
    long byArrivals = later.startedBy() - earlier.estimatedEnd;
    long byClocks = byClocks(earlier, later);
    return byClocks <= 0 || Math.abs(byClocks - byArrivals) > BATCH ? byArrivals : byClocks;
  }

  private static long byClocks(Call earlier, Call later) {
    return later.start - earlier.value.end();
  }

  private static boolean isOneHost(Call one, Call other) {
    return !one.host.isEmpty() && one.host.equals(other.host);
  }

  /** Replicas without any ID look like one process. */
  private static boolean isOneProcess(ProcessRun one, ProcessRun other) {
    return one.identity().equals(other.identity())
        && (!one.identity().run().isBlank() || (one.equals(other) && one.node().key().isNamed()));
  }
}
