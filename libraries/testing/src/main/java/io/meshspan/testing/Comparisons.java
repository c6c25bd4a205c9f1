package io.meshspan.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.testing.OrderedSpans.Reading;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the readings that violate an invariant, among those of one key. They are complete, have one
 * clock, and are ordered by their ends. Without a violation, the result is empty.
 */
final class Comparisons {
  private Comparisons() {}

  /** What a node has reported in one epoch, without a gap. */
  private static final class Streak {
    final long since;

    /** For each of its earlier values, when it changed to the next. */
    final Map<String, Long> changedAt = new HashMap<>();

    Reading last;
    long steadySince;

    Streak(Reading first) {
      since = first.end();
      steadySince = since;
      last = first;
    }

    void add(Reading next) {
      if (!next.value().equals(last.value())) {
        steadySince = next.end();
        changedAt.put(last.value(), steadySince);
      }
      last = next;
    }

    /** Whether it has kept its value for this time, while the other had only different ones. */
    boolean hasDiffered(Streak other, long limit) {
      long from = Math.max(steadySince, other.changedAt.getOrDefault(last.value(), other.since));
      return !last.value().equals(other.last.value())
          && Math.min(last.end(), other.last.end()) - from >= limit;
    }
  }

  static Collection<List<Reading>> groups(List<Reading> all, Function<Reading, Object> key) {
    return all.stream().collect(groupingBy(key, LinkedHashMap::new, toList())).values();
  }

  private static List<Reading> withValues(Collection<Reading> all) {
    return all.stream().filter(each -> !each.value().isEmpty()).toList();
  }

  /** Begins a new run where an integer key falls, or a node repeats it with another value. */
  static List<List<Reading>> runs(List<Reading> all) {
    List<List<Reading>> runs = new ArrayList<>();
    Map<String, Reading> latest = new HashMap<>();
    Reading highest = null;
    for (Reading each : withValues(all)) {
      Reading own = each.node().isEmpty() ? each : latest.getOrDefault(each.node(), each);
      boolean isRepeated = indexOf(each) <= indexOf(own) && !each.value().equals(own.value());
      if (highest == null
          || (isRepeated && each.follows(own))
          || (indexOf(each) < indexOf(highest) && each.follows(highest))) {
        runs.add(new ArrayList<>());
        latest.clear();
        highest = each;
      }
      highest = indexOf(each) > indexOf(highest) ? each : highest;
      latest.put(each.node(), each);
      runs.get(runs.size() - 1).add(each);
    }
    return runs;
  }

  private static double indexOf(Reading each) {
    String key = String.join(" ", each.per());
    return key.matches("-?\\d+") ? Double.parseDouble(key) : Double.NaN;
  }

  static List<Reading> different(List<Reading> all) {
    Collection<List<Reading>> sides = groups(withValues(all), Reading::value);
    return sides.size() > 1 ? sides.stream().map(side -> side.get(0)).toList() : List.of();
  }

  static List<Reading> diverged(List<Reading> all, long limit, long gap, OrderedSpans spans) {
    Map<String, Streak> streaks = new LinkedHashMap<>();
    for (Reading each : all) {
      Streak own = streaks.remove(each.node());
      if (each.value().isEmpty()) {
        continue;
      }
      if (own == null
          || !own.last.epoch().equals(each.epoch())
          || each.end() - own.last.end() > gap) {
        own = new Streak(each);
      }
      own.add(each);
      for (Streak other : streaks.values()) {
        if (own.hasDiffered(other, limit) || other.hasDiffered(own, limit)) {
          return List.of(other.last, each);
        }
      }
      streaks.put(each.node(), own);
    }
    List<Reading> last =
        streaks.values().stream()
            .map(it -> it.last)
            .filter(it -> !spans.hasStoppedAfter(it))
            .toList();
    return different(last).isEmpty() ? List.of() : last;
  }

  static List<Reading> stale(List<Reading> all, Predicate<SpanData> isWrite) {
    // The first reading with each new highest number, and the first write of each number
    NavigableMap<BigDecimal, Reading> peaks = new TreeMap<>();
    Map<BigDecimal, Reading> writes = new TreeMap<>();
    for (Reading each : withValues(all)) {
      BigDecimal number = new BigDecimal(each.value());
      Reading twin = isWrite.test(each.span()) ? writes.putIfAbsent(number, each) : null;
      Map.Entry<BigDecimal, Reading> newer = peaks.higherEntry(number);
      for (Reading earlier : Arrays.asList(newer == null ? null : newer.getValue(), twin)) {
        if (earlier != null && each.span().getStartEpochNanos() > earlier.end()) {
          return List.of(earlier, each);
        }
      }
      if (newer == null) {
        peaks.putIfAbsent(number, each);
      }
    }
    return List.of();
  }

  static List<Reading> decreased(List<Reading> all, boolean isDurable) {
    Map<String, Reading> peaks = new HashMap<>();
    for (Reading each : all) {
      if (each.isOutsider()) {
        peaks.remove(each.node());
      }
      if (each.value().isEmpty()) {
        continue;
      }
      Reading peak = peaks.computeIfAbsent(each.node(), any -> each);
      double change = Double.parseDouble(each.value()) - Double.parseDouble(peak.value());
      if (change > 0 || (!isDurable && !each.epoch().equals(peak.epoch()))) {
        peaks.put(each.node(), each);
      } else if (change < 0 && each.follows(peak)) {
        return List.of(peak, each);
      }
    }
    return List.of();
  }
}
