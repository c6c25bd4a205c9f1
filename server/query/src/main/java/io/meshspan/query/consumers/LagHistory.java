package io.meshspan.query.consumers;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lag of a group or partition over time. Of each step it keeps the report with the most lag.
 */
public final class LagHistory {
  /** The lag at one report. */
  public record LagSample(
      @Json.UnixNano long at,
      @Json.Seconds @JsonProperty("lagSeconds") long nanos,
      @JsonProperty("lagRecords") long records,
      TraceId trace) {}

  record Amount(@Json.Seconds @JsonProperty("lagSeconds") long nanos, long lagRecords) {}

  private final TimeSteps grid;
  private final List<LagSample> samples = new ArrayList<>();
  private long peakNanos = SpanFields.ABSENT;

  /** The samples, if this is one of the few histories that a chart shows. */
  @JsonProperty private Optional<List<LagSample>> steps = Optional.empty();

  LagHistory(TimeSteps steps) {
    this.grid = steps;
  }

  /** Times must not decrease. */
  void add(LagSample sample) {
    peakNanos = Math.max(peakNanos, sample.nanos());
    int last = samples.size() - 1;
    if (last < 0 || grid.indexOf(samples.get(last).at()) != grid.indexOf(sample.at())) {
      samples.add(sample);
    } else if (sample.nanos() >= samples.get(last).nanos()) {
      samples.set(last, sample);
    }
  }

  /** Oldest first. */
  public List<LagSample> samples() {
    return Collections.unmodifiableList(samples);
  }

  /** Returns -1 without samples. */
  @Json.OmitUnknown
  @Json.Seconds
  @JsonProperty("peakLagSeconds")
  public long peakNanos() {
    return peakNanos;
  }

  /** Adds the samples of those with the highest peaks to the response. */
  static void chartHighest(Stream<LagHistory> histories, int count) {
    histories
        .sorted(Comparator.comparingLong(each -> -Math.max(0, each.peakNanos)))
        .limit(count)
        .forEach(each -> each.steps = Optional.of(each.samples));
  }
}
