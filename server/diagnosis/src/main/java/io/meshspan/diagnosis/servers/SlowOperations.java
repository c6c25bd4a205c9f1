package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.store.model.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The recent slow operations of one kind on one server's disk. */
final class Disk {
  /** Any disk hesitates now and then. */
  private static final int MIN_SLOW_SECONDS = 4;

  /** Disks that are all slow at once share a host or a storage system, where bursts are usual. */
  private static final int MIN_SLOW_SECONDS_OF_ALL = 20;

  private static final long MAX_INTERRUPTION = 2500 * MILLI;
  private static final long HANG = 5 * SECOND;
  private static final long STALL = SECOND;
  private static final int MIN_STALLS = 3;
  private static final long STALLS_WITHIN = 5 * MINUTE;
  private static final int MAX_KEPT = 256;

  private final Deque<Latest> series = new ArrayDeque<>();
  private final Deque<Latest> stalls = new ArrayDeque<>();

  void addSlow(Latest operation) {
    Latest last = series.peekLast();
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

  private static void keep(Deque<Latest> recent, Latest operation) {
    recent.addLast(operation);
    if (recent.size() > MAX_KEPT) {
      recent.removeFirst();
    }
  }

  /** An operation that a pause of the whole process has prolonged says nothing of the disk. */
  void forgetDuring(Span pause) {
    Predicate<Latest> overlaps =
        each ->
            2
                    * (Math.min(each.span().endEpochNanos(), pause.endEpochNanos())
                        - Math.max(each.span().startEpochNanos(), pause.startEpochNanos()))
                > each.span().durationNanos();
    series.removeIf(overlaps);
    stalls.removeIf(overlaps);
  }

  boolean wasSlowSince(long time) {
    return !series.isEmpty() && series.peekLast().at() > time;
  }

  /** The slow operations that have followed each other, if that has lasted. Else empty. */
  List<Latest> lastingSeries(boolean arePeersSlow) {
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

  /** The operations of a second or more, if there were several of late. Else empty. */
  List<Latest> repeatedStalls() {
    boolean isRepeated =
        stalls.size() >= MIN_STALLS
            && stalls.peekLast().span().startEpochNanos()
                    - stalls.peekFirst().span().endEpochNanos()
                > 2 * MAX_INTERRUPTION;
    return isRepeated && stalls.peekLast().equals(series.peekLast())
        ? List.copyOf(stalls)
        : List.of();
  }

  /** They belong to a finding, so they begin no second one. */
  void forgetStalls() {
    stalls.clear();
  }
}
