package io.meshspan.query.services;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * One service with the figures of its requests, or one dependency with those of the calls to it.
 *
 * @param name the display name, as on the service map
 * @param dividingTime where "before" ends and "now" begins, in nanoseconds since 1970
 * @param operations the 50 with the most total time, in that order
 * @param moreOperations how many were left out
 * @param callers the busiest first, like {@code callees}
 * @param versions the oldest first; empty for a dependency
 * @param nodes the names of up to 100 nodes that served its requests
 */
public record ServiceDetails(
    String name,
    @JsonUnwrapped Component component,
    @JsonUnwrapped TimeRange range,
    @JsonIgnore long dividingTime,
    long stepNanos,
    @JsonUnwrapped Summary total,
    List<Operation> operations,
    int moreOperations,
    List<Neighbour> callers,
    List<Neighbour> callees,
    List<Version> versions,
    List<String> nodes,
    @JsonUnwrapped Precision precision) {

  /**
   * The figures of a set of requests or calls.
   *
   * @param series without empty steps
   * @param now the figures from the dividing time on, and {@code before} those up to it
   * @param time empty for a dependency
   */
  public record Summary(
      @JsonUnwrapped Figures figures,
      List<Step> series,
      @JsonIgnore Figures now,
      @JsonIgnore Figures before,
      Optional<Times> time) {}

  /** One point of a series. */
  public record Step(
      @JsonProperty("at") @JsonFormat(shape = JsonFormat.Shape.STRING) long startEpochNanos,
      @JsonUnwrapped Figures figures) {}

  /** The time breakdown after and before the dividing time. */
  public record Times(TimeBreakdown now, TimeBreakdown before) {}

  /** The requests or calls of one operation. */
  public record Operation(String name, @JsonUnwrapped Summary summary) {}

  /** The calls from a caller, or to a callee. */
  public record Neighbour(String name, Component.Type type, @JsonUnwrapped Figures figures) {}

  /** The requests that one version served, with the starts of the first and the last. */
  public record Version(
      String version,
      int replicas,
      @JsonFormat(shape = JsonFormat.Shape.STRING) long firstSeen,
      @JsonFormat(shape = JsonFormat.Shape.STRING) long lastSeen,
      @JsonUnwrapped Figures figures) {}

  /**
   * Describes a service or dependency.
   *
   * @param dividingTime returns the dividing time for the resolved component; it is clamped to the
   *     range
   * @throws NotFoundException if the name is unknown or ambiguous
   */
  public static ServiceDetails of(
      QueryService queries, String name, TimeRange range, ToLongFunction<Component> dividingTime) {
    return ServiceDetailsQuery.run(queries, name, range, dividingTime, TrafficReader.BUDGET);
  }

  /**
   * Like {@link #of}, but "before" is a baseline: it ends at {@code baselineEnd}, and has neither
   * the service's start-up nor requests that last beyond it.
   */
  public static ServiceDetails withBaseline(
      QueryService queries, String name, TimeRange range, long baselineEnd, long dividingTime) {
    return ServiceDetailsQuery.compare(
        queries,
        name,
        range,
        (any, starts) -> Periods.withBaseline(range, baselineEnd, dividingTime, starts),
        TrafficReader.BUDGET);
  }

  /**
   * Compares the time since the start of the component's incident with a {@linkplain #withBaseline
   * baseline}. Without an incident, it compares the halves of the range.
   */
  public static ServiceDetails sinceIncident(
      QueryService queries,
      String name,
      TimeRange range,
      Function<Component, Optional<Long>> startOf) {
    return ServiceDetailsQuery.compare(
        queries,
        name,
        range,
        (subject, starts) ->
            startOf
                .apply(subject)
                .map(since -> Periods.withBaseline(range, since, since, starts))
                .orElseGet(() -> Periods.divided(range, middleOf(range))),
        TrafficReader.BUDGET);
  }

  /** The default dividing time. */
  public static long middleOf(TimeRange range) {
    return range.startEpochNanos() + (range.endEpochNanos() - range.startEpochNanos()) / 2;
  }
}
