package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Consecutive cycles of a node's MAPE-K loop, of which all are healthy or none is.
 *
 * @param report the first
 * @param until the start of the next period
 */
public record LoopPeriod(
    @JsonUnwrapped Report report,
    boolean isHealthy,
    int cycles,
    @Json.UnixNano Optional<Long> until) {
  /** The periods that overlap the range; the current ones first, then the newest. */
  public static Reports.State<LoopPeriod> of(QueryService queries, TimeRange range) {
    return Reports.read(queries, range, Reports.RECENT, SpanNames.MAPE_K_CYCLE)
        .replay(
            all ->
                Reports.groups(all, Report::node).stream()
                    .flatMap(own -> ofNode(own, Reports.leftBefore(all, range)))
                    .filter(it -> it.until.orElse(Long.MAX_VALUE) >= range.startEpochNanos())
                    .sorted(Comparator.comparingLong(it -> -it.until.orElse(Long.MAX_VALUE))));
  }

  private static Stream<LoopPeriod> ofNode(List<Report> cycles, long leftBefore) {
    List<LoopPeriod> periods = new ArrayList<>();
    for (int first = 0, next = 1; next <= cycles.size(); next++) {
      boolean isHealthy = wasHealthy(cycles.get(first));
      Optional<Report> later =
          next < cycles.size() ? Optional.of(cycles.get(next)) : Optional.empty();
      if (later.filter(it -> wasHealthy(it) == isHealthy).isEmpty()) {
        periods.add(
            new LoopPeriod(cycles.get(first), isHealthy, next - first, later.map(Report::start)));
        first = next;
      }
    }
    return periods.stream()
        .filter(it -> it.until.isPresent() || Reports.last(cycles).start() >= leftBefore);
  }

  private static boolean wasHealthy(Report cycle) {
    return cycle
        .optionalText(AttributeNames.MAPE_K_CYCLE_OUTCOME)
        .map(EnumValues.MAPE_K_CYCLE_OUTCOME_HEALTHY::equals)
        .orElse(!cycle.hasError());
  }
}
