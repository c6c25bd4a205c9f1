package io.meshspan.query.protocols;

import static io.meshspan.store.SpanRollup.MINUTE_NANOS;

import io.meshspan.query.QueryService;
import io.meshspan.query.Rollups;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** How far back a query can read within its budget of spans, by the store's sums. */
public final class ScanBudget {
  /** Spans of other names are in the same blocks, so rare spans are not free either. */
  public static final long MAX_PASSED = 1_000_000;

  /** Reports are rare among other spans, and a view needs old ones too. */
  public static final long MAX_PASSED_FOR_REPORTS = 15_000_000;

  /** The newest interval with spans is read in full if the budget covers this share of it. */
  private static final double MIN_SHARE_TO_READ_ALL = 0.25;

  private static final int STEPS = 60;

  private ScanBudget() {}

  private record Minute(long wanted, long all) {
    Minute plus(Minute other) {
      return new Minute(wanted + other.wanted, all + other.all);
    }
  }

  static long readFrom(QueryService queries, TimeRange range, Predicate<String> names, long spans) {
    return readFrom(queries, range, names, spans, MAX_PASSED);
  }

  /**
   * Counts back in growing windows, until the budget is spent or the range ends. Spans of all
   * meshes count, since the store's sums do not tell them apart.
   *
   * @param spans the budget of spans with these names
   * @param passed the budget of spans with any name
   */
  public static long readFrom(
      QueryService queries, TimeRange range, Predicate<String> names, long spans, long passed) {
    long start = range.startEpochNanos();
    long end = range.endEpochNanos();
    Minute spent = new Minute(0, 0);
    for (long width = 4 * MINUTE_NANOS;
        end >= start;
        width = Math.min(width, Long.MAX_VALUE / 4) * 4) {
      long from =
          Math.max(start, SpanRollup.minuteOf(end - Math.min(width, end)) * MINUTE_NANOS + 1);
      for (Map.Entry<Long, Minute> each :
          newestFirst(queries.inAllMeshes(), names, new TimeRange(from, end)).entrySet()) {
        Minute minute = each.getValue();
        double share =
            Math.min(
                (double) (spans - spent.wanted()) / (double) minute.wanted(),
                (double) (passed - spent.all()) / (double) minute.all());
        if (share < 1) {
          long first = Math.max(start, each.getKey() * MINUTE_NANOS);
          long last = first + Math.min(end - first, MINUTE_NANOS - first % MINUTE_NANOS);
          TimeRange part = new TimeRange(first, last);
          if (spent.wanted() > 0) {
            return startOfNewest(part, share);
          } else if (share >= MIN_SHARE_TO_READ_ALL) {
            return first;
          }
          return countBack(
              queries.inAllMeshes(),
              new SpanPredicate.OnName(names),
              part,
              share * (double) minute.wanted(),
              () -> true);
        }
        spent = spent.plus(minute);
      }
      end = from - 1;
    }
    return start;
  }

  /** Returns the end of a range, from {@link #readFrom} on. */
  public static TimeRange newest(
      QueryService queries, TimeRange range, Predicate<String> names, long spans, long passed) {
    return new TimeRange(readFrom(queries, range, names, spans, passed), range.endEpochNanos());
  }

  /** Returns the time from which a range was read, unless that is its start. */
  public static Optional<Long> cutAt(long readFrom, TimeRange range) {
    return readFrom > range.startEpochNanos() ? Optional.of(readFrom) : Optional.empty();
  }

  /** Assumes that the spans are spread evenly over the range. */
  private static long startOfNewest(TimeRange range, double share) {
    long last = range.endEpochNanos();
    return last - (long) ((double) (last - range.startEpochNanos()) * share);
  }

  /**
   * Finds the start of the newest spans by counts in finer steps. The end of the newest minute is
   * often empty: exporters delay spans, and traffic comes in bursts.
   *
   * @param hasTime once it returns false, the result may be any time in the range
   */
  static long countBack(
      QueryService queries,
      SpanPredicate wanted,
      TimeRange range,
      double spans,
      BooleanSupplier hasTime) {
    long first = range.startEpochNanos();
    long stepNanos = (range.endEpochNanos() - first) / STEPS + 1;
    long[] counts = new long[STEPS];
    queries.count(
        range,
        wanted,
        stepNanos,
        (time, more) -> {
          if (more > 0) {
            counts[(int) ((time - first) / stepNanos)] += more;
          }
          return hasTime.getAsBoolean() ? Next.CONTINUE : Next.STOP;
        });
    long newer = 0;
    for (int i = STEPS - 1; i >= 0; newer += counts[i--]) {
      if ((double) (newer + counts[i]) > spans) {
        long from = first + i * stepNanos;
        TimeRange step = new TimeRange(from, Math.min(from + stepNanos - 1, range.endEpochNanos()));
        double share = (spans - (double) newer) / (double) counts[i];
        if (newer > 0) {
          return startOfNewest(step, share);
        }
        boolean readsAll = share >= MIN_SHARE_TO_READ_ALL || stepNanos == 1;
        return readsAll ? from : countBack(queries, wanted, step, spans, hasTime);
      }
    }
    return first;
  }

  /** Divides a time at whole minutes, by the store's counts of the spans with these names. */
  static List<TimeRange> windowsOf(
      QueryService queries, TimeRange time, Predicate<String> names, long spansOfAWindow) {
    Map<Long, Long> byMinute = new TreeMap<>();
    new Rollups(queries.inAllMeshes())
        .forEachByName(
            time,
            names,
            each -> byMinute.merge(each.epochMinute() * MINUTE_NANOS, each.spans(), Long::sum));
    List<TimeRange> windows = new ArrayList<>();
    long from = time.startEpochNanos();
    long spans = 0;
    for (Map.Entry<Long, Long> minute : byMinute.entrySet()) {
      if (spans > 0 && spans + minute.getValue() > spansOfAWindow && minute.getKey() > from) {
        windows.add(new TimeRange(from, minute.getKey() - 1));
        from = minute.getKey();
        spans = 0;
      }
      spans += minute.getValue();
    }
    windows.add(new TimeRange(from, time.endEpochNanos()));
    return windows;
  }

  /** The minutes that have wanted spans. */
  private static Map<Long, Minute> newestFirst(
      QueryService queries, Predicate<String> names, TimeRange range) {
    Map<Long, Minute> minutes = new TreeMap<>(Comparator.reverseOrder());
    new Rollups(queries)
        .forEachByName(
            range,
            name -> true,
            each ->
                minutes.merge(
                    each.epochMinute(),
                    new Minute(names.test(each.name()) ? each.spans() : 0, each.spans()),
                    Minute::plus));
    minutes.values().removeIf(minute -> minute.wanted() == 0);
    return minutes;
  }
}
