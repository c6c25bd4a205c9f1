package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.store.model.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The recent slow operations of one kind on one server's disk. */
final class SlowOperations {
  /** Healthy disks have shorter bursts of slow operations. */
  private static final int MIN_SLOW_SECONDS = 4;

  /** Disks that are all slow at once share a host or a storage system, where bursts are usual. */
  private static final int MIN_SLOW_SECONDS_OF_ALL = 20;

  private static final long MAX_INTERRUPTION = 2500 * MILLI;
  private static final long HANG = 5 * SECOND;
  static final long STALL = SECOND;
  private static final int MIN_STALLS = 3;
  private static final long STALLS_WITHIN = 5 * MINUTE;
  private static final int MAX_KEPT = 256;

  private final Deque<ReceivedSpan> series = new ArrayDeque<>();
  private final Deque<ReceivedSpan> stalls = new ArrayDeque<>();

  void add(ReceivedSpan operation) {
    ReceivedSpan last = series.peekLast();
    if (last != null
        && operation.span().startEpochNanos() - last.span().endEpochNanos() > MAX_INTERRUPTION) {
      series.clear();
    }
    keep(series, operation);
    if (operation.span().durationNanos() >= STALL) {
      stalls.removeIf(each -> operation.at() - each.at() > STALLS_WITHIN);
      keep(stalls, operation);
    }
  }

  private static void keep(Deque<ReceivedSpan> recent, ReceivedSpan operation) {
    recent.addLast(operation);
    if (recent.size() > MAX_KEPT) {
      recent.removeFirst();
    }
  }

  /** Removes the operations that were slow because the whole process was paused. */
  void removeOverlapping(Span pause) {
    Predicate<ReceivedSpan> overlaps =
        each ->
            2
                    * (Math.min(each.span().endEpochNanos(), pause.endEpochNanos())
                        - Math.max(each.span().startEpochNanos(), pause.startEpochNanos()))
                > each.span().durationNanos();
    series.removeIf(overlaps);
    stalls.removeIf(overlaps);
  }

  /** The duration of the slowest operation in the latest series, or 0. */
  long longest() {
    return series.stream().mapToLong(each -> each.span().durationNanos()).max().orElse(0);
  }

  boolean wasSlowSince(long time) {
    return !series.isEmpty() && series.peekLast().at() > time;
  }

  /** Returns the consecutive slow operations if they cover enough seconds, or an empty list. */
  List<ReceivedSpan> sustainedSeries(boolean arePeersSlow) {
    if (series.isEmpty() || (series.size() == 1 && series.peek().span().durationNanos() < HANG)) {
      return List.of();
    }
    long seconds =
        series.stream()
            .flatMapToLong(
                each ->
                    LongStream.rangeClosed(
                            0,
                            Math.min(each.span().durationNanos() / SECOND, MIN_SLOW_SECONDS_OF_ALL))
                        .map(i -> each.span().startEpochNanos() / SECOND + i))
            .distinct()
            .count();
    return seconds >= (arePeersSlow ? MIN_SLOW_SECONDS_OF_ALL : MIN_SLOW_SECONDS)
        ? List.copyOf(series)
        : List.of();
  }

  /** Returns the recent operations of a second or more if there are several, or an empty list. */
  List<ReceivedSpan> repeatedStalls() {
    boolean isRepeated =
        stalls.size() >= MIN_STALLS
            && stalls.peekLast().span().startEpochNanos()
                    - stalls.peekFirst().span().endEpochNanos()
                > 2 * MAX_INTERRUPTION;
    return isRepeated && stalls.peekLast().equals(series.peekLast())
        ? List.copyOf(stalls)
        : List.of();
  }

  /** Called when the stalls are part of a finding, so that they do not open a second one. */
  void clearStalls() {
    stalls.clear();
  }
}
