package io.meshspan.watcher.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The offsets of one partition, and how old its records are. All times are epoch milliseconds. */
final class WatchedLog {
  /** The backend has seen younger records arrive, which is more exact than their timestamps. */
  private static final long RECENT = 120_000;

  /** A log whose new records seem older than this has times of events, not of writes. */
  private static final long MAX_SKEW = 60_000;

  /** Transactions are rarely aborted in so many readings in a row, or with so many records. */
  private static final int MAX_ABORTS = 3;

  private static final int MAX_ABORTED_RECORDS = 10_000;
  private static final int MAX_MARKERS = 10;

  /** The age of a record in seconds, or else a lower bound. Each is -1 if it is not given. */
  record Age(long exact, long atLeast) {
    static final Age NONE = new Age(-1, -1);
  }

  private record End(long at, long offset) {}

  private enum Timestamps {
    UNCHECKED,
    OF_WRITES,
    OF_EVENTS
  }

  final long id;
  long start;
  long stable;
  long end;

  /** Whether the same transaction was open at the previous reading. */
  boolean isBlocked;

  private final TimeIndex index = new TimeIndex();
  private final End first;
  private final Deque<End> growths = new ArrayDeque<>();
  private End old;
  private End recent;
  private long now;
  private Timestamps timestamps = Timestamps.UNCHECKED;

  WatchedLog(long id, long end, long now) {
    this.id = id;
    this.end = end;
    stable = -1;
    first = new End(now, end);
    old = first;
    recent = first;
    growths.add(first);
  }

  void update(long newStart, long newStable, long newEnd, long at) {
    if (newEnd > end) {
      growths.add(new End(at, newEnd));
    }
    if (growths.size() > MAX_ABORTS + 1) {
      growths.remove();
    }
    if (at - recent.at() > RECENT) {
      old = recent;
      recent = new End(at, newEnd);
    }
    isBlocked = newStable == stable && stable < end;
    start = newStart;
    stable = newStable;
    end = newEnd;
    now = at;
  }

  /** The first unread offset may be an old marker, so the second counts. */
  private long oldestUnread(long committed) {
    return Math.max(start, committed + 1);
  }

  private boolean isOld(long committed) {
    return committed >= 0 && committed + 1 < old.offset();
  }

  /** The time whose offset would tell most about the lags of groups with these commits. */
  OptionalLong nextQuestion(List<Long> commits) {
    Set<Long> wanted = new LinkedHashSet<>();
    commits.stream()
        .filter(each -> isOld(each) && start < old.offset())
        .forEach(each -> wanted.add(oldestUnread(each)));
    index.retainFor(wanted, old.at());
    if (wanted.isEmpty() || timestamps == Timestamps.OF_EVENTS) {
      return OptionalLong.empty();
    } else if (needsCheck()) {
      return OptionalLong.of(checkedEnd().at() - MAX_SKEW);
    }
    return wanted.stream()
        .flatMapToLong(each -> index.nextQuestion(each, old.at(), now).stream())
        .findFirst();
  }

  private End checkedEnd() {
    return growths.element();
  }

  private boolean needsCheck() {
    return timestamps == Timestamps.UNCHECKED
        && growths.size() > 1
        && checkedEnd().offset() >= start;
  }

  /** Takes the first record at or after the time asked for. Both values are -1 if there is none. */
  void answer(long asked, long offset, long timestamp) {
    long found = offset < 0 ? end : offset;
    if (needsCheck()) {
      timestamps = found > checkedEnd().offset() ? Timestamps.OF_EVENTS : Timestamps.OF_WRITES;
    }
    index.add(asked, found);
    if (offset >= 0) {
      index.add(timestamp, found);
    }
  }

  Age ageAt(long committed) {
    if (!isOld(committed)) {
      return Age.NONE;
    }
    long offset = oldestUnread(committed);
    long seenAt = committed + 1 < first.offset() ? first.at() : old.at();
    long stamped = timestamps == Timestamps.OF_EVENTS ? 0 : index.writtenBefore(offset, old.at());
    long seconds = Math.max(1, (now - (stamped > 0 ? Math.min(stamped, seenAt) : seenAt)) / 1000);
    boolean isExact =
        stamped > 0 && committed + 1 >= start && index.isPrecise(offset, old.at(), now);
    return isExact ? new Age(seconds, -1) : new Age(-1, seconds);
  }

  /**
   * Whether a group had caught up with a recent reading, and the little that came since may hold
   * nothing to read.
   */
  boolean mayEndWithMarkers(long committed) {
    boolean isQuiet =
        growths.size() == 1
            || now - growths.getLast().at() > 15_000
            || now - growths.element().at() > MAX_SKEW;
    return isQuiet
        && !isBlocked
        && committed >= 0
        && end - committed > 1
        && end - committed < MAX_ABORTED_RECORDS
        && committed
            >= growths.element().offset() - (growths.size() <= MAX_ABORTS ? MAX_MARKERS : 1);
  }
}
