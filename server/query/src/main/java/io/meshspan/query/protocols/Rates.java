package io.meshspan.query.protocols;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.Rollups;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Status;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Spans, errors and durations over time, from the store's sums by minute.
 *
 * @param start of the first step, at a full minute
 * @param readFrom present if the range has too many spans to read those of a mesh
 * @param groups by family or service
 */
public record Rates(
    @Json.UnixNano long start,
    long stepNanos,
    @Json.UnixNano Optional<Long> readFrom,
    @Json.Entries(key = "name") Map<String, Group> groups) {
  private static final int MAX_STEPS = 120;
  private static final int MAX_GROUPS = 200;

  /** What to group by. */
  public enum By {
    FAMILY,
    SERVICE
  }

  /** The steps that have spans. */
  public record Group(@Json.Entries(key = "step") Map<Integer, Step> cells) {}

  /** The spans that started in a step. */
  public static final class Step {
    private final long[] durations = new long[Long.SIZE];
    @JsonProperty long spanCount;
    @JsonProperty public long errorCount;

    private void add(SpanRollup rollup) {
      spanCount += rollup.spans();
      errorCount += rollup.status() == Status.Code.ERROR ? rollup.spans() : 0;
      for (int i = 0; i < rollup.durations().size(); i++) {
        durations[i] += rollup.durations().get(i);
      }
    }

    /** Interpolated between powers of two. */
    @JsonProperty
    public long p95Nanos() {
      double left = 0.95 * (double) spanCount;
      int bucket = 0;
      while (bucket < durations.length - 1 && (double) durations[bucket] < left) {
        left -= (double) durations[bucket++];
      }
      return (long) Math.pow(2, bucket - 1 + left / (double) Math.max(1, durations[bucket]));
    }
  }

  /** Families are those of the registry, and {@code other}. So are services beyond the 200th. */
  public static Rates of(QueryService queries, TimeRange range, By by, Optional<String> family) {
    long first = Math.max(0, SpanRollup.minuteOf(range.startEpochNanos() + 1));
    long minutes = SpanRollup.minuteOf(range.endEpochNanos()) - first + 1;
    long perStep = Math.max(1, (minutes + MAX_STEPS - 1) / MAX_STEPS);
    Map<String, Group> groups = new TreeMap<>();
    Map<String, String> families = new ConcurrentHashMap<>();
    Function<String, String> familyOf =
        name ->
            families.computeIfAbsent(
                name, any -> queries.classifier().ofName(name).orElse(FamilyClassifier.OTHER));
    Predicate<String> isWanted =
        name -> family.isEmpty() || family.get().equals(familyOf.apply(name));
    long readFrom =
        queries.mesh().isEmpty()
            ? range.startEpochNanos()
            : ScanBudget.readFrom(queries, range, isWanted, ScanBudget.MAX_PASSED);
    TimeRange read = new TimeRange(readFrom, range.endEpochNanos());
    BiFunction<String, Long, Step> stepOf =
        (given, minute) -> {
          String name = by == By.FAMILY ? familyOf.apply(given) : given;
          boolean fits = groups.size() < MAX_GROUPS || groups.containsKey(name);
          return groups
              .computeIfAbsent(
                  fits ? name : FamilyClassifier.OTHER, any -> new Group(new TreeMap<>()))
              .cells()
              .computeIfAbsent((int) (Math.max(0, minute - first) / perStep), any -> new Step());
        };
    Rollups rollups = new Rollups(queries);
    if (by == By.FAMILY) {
      rollups.forEachByName(
          read, isWanted, it -> stepOf.apply(it.name(), it.epochMinute()).add(it));
    } else {
      rollups.forEachByService(
          read, isWanted, it -> stepOf.apply(it.service(), it.epochMinute()).add(it));
    }
    rollups.correctErrors(
        read,
        isWanted,
        (spans, more) -> {
          String name =
              by == By.FAMILY ? spans.series().name() : spans.series().resource().service();
          Step step = stepOf.apply(name, SpanRollup.minuteOf(spans.startEpochNanos()));
          step.errorCount = Math.max(0, step.errorCount + more); // the store may have sampled
        });
    return new Rates(
        first * SpanRollup.MINUTE_NANOS,
        perStep * SpanRollup.MINUTE_NANOS,
        ScanBudget.cutAt(readFrom, range),
        groups);
  }
}
