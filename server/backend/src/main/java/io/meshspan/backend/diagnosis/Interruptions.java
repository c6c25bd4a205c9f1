package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The times in which a backend or a shard may not have taken spans, and the watermark: the time up
 * to which these are known. The rules are never evaluated beyond it. Thread-safe.
 */
final class Interruptions {
  /** Longer than the rules can be behind. */
  private static final long RETENTION = 10 * MINUTE;

  /** A change is noticed this late, and other backends hear of it this much later. */
  private static final long CHANGE_MARGIN = 2 * SECOND;

  /** Ends by beginnings; they do not overlap. */
  private final TreeMap<Long, Long> intervals = new TreeMap<>();

  private Optional<Interval> latestOwn = Optional.empty();
  private long watermark = NEVER;

  record Interval(long from, long until) {}

  /** Adds one that only this backend may know of, and that its heartbeat therefore passes on. */
  synchronized void addOwn(long from, long until) {
    add(from, until);
    latestOwn =
        latestOwn
            .filter(old -> old.until() >= from && old.from() <= until)
            .map(old -> new Interval(Math.min(from, old.from()), Math.max(until, old.until())))
            .or(() -> Optional.of(new Interval(from, until)));
  }

  /** A shard has gone or come back, or this backend has stopped or begun to store spans. */
  void addChange(long now) {
    addOwn(now - CHANGE_MARGIN, now + CHANGE_MARGIN);
  }

  /** Ignores an interval that is empty. */
  synchronized void add(long from, long until) {
    if (from >= until) {
      return;
    }
    long start = from;
    long end = until;
    for (Map.Entry<Long, Long> each = intervals.floorEntry(end);
        each != null && each.getValue() >= start;
        each = intervals.floorEntry(end)) {
      start = Math.min(start, each.getKey());
      end = Math.max(end, each.getValue());
      intervals.remove(each.getKey());
    }
    intervals.put(start, end);
  }

  synchronized Optional<Interval> latestOwn() {
    return latestOwn;
  }

  /** The part of a short time from the first to the last moment that is interrupted. */
  synchronized Optional<Interval> within(long from, long until) {
    Map.Entry<Long, Long> last = intervals.lowerEntry(until);
    if (last == null || last.getValue() <= from) {
      return Optional.empty();
    }
    Map.Entry<Long, Long> before = intervals.floorEntry(from);
    long start = before != null && before.getValue() > from ? from : intervals.ceilingKey(from);
    return Optional.of(new Interval(start, Math.min(until, last.getValue())));
  }

  synchronized void setWatermark(long time) {
    watermark = time;
    intervals.values().removeIf(until -> until < time - RETENTION);
  }

  synchronized long watermark() {
    return watermark;
  }
}
