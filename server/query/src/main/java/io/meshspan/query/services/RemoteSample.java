package io.meshspan.query.services;

import io.meshspan.query.Deadline;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Trace;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Reads a sample of traces from a remote store, where the many short runs of a {@link SampledScan}
 * would take a round trip each. If few spans of the sample match, it reads a larger one.
 */
final class RemoteSample {
  /** Enough for a usable estimate. Rare traces are scattered, so each is expensive to read. */
  private static final int WANTED_MATCHES = 1_000;

  private final QueryService queries;
  private final TraceFilter filter;
  private final SpanPredicate inMesh;
  private final Predicate<Trace> isWanted;

  private static final class Reading {
    final Traffic traffic = new Traffic();
    long matches;
    boolean isComplete = true;
  }

  /** Traces that are not wanted are read but left out. */
  RemoteSample(QueryService queries, TraceFilter filter, Predicate<Trace> isWanted) {
    this.queries = queries;
    this.filter = filter;
    this.inMesh = queries.withinMesh(filter.predicate());
    this.isWanted = isWanted;
  }

  /** Larger samples than the first are given up after {@code timeForRare}. */
  SampledScan.Result read(TraceIdSample first, Duration timeForRare) {
    TraceIdSample sample = first;
    Reading reading = read(sample, () -> true);
    Deadline deadline = new Deadline(timeForRare);
    while (!sample.isAll() && reading.matches < WANTED_MATCHES / 2) {
      TraceIdSample larger =
          TraceIdSample.within(2L * WANTED_MATCHES, (reading.matches + 1) * sample.oneIn());
      Reading next = read(larger, () -> !deadline.isExpired());
      if (!next.isComplete) {
        break;
      }
      sample = larger;
      reading = next;
    }
    return new SampledScan.Result(reading.traffic, 1 / (double) sample.oneIn(), 1);
  }

  private Reading read(TraceIdSample sample, BooleanSupplier hasTime) {
    Reading reading = new Reading();
    BooleanSupplier continues =
        () -> {
          reading.isComplete &= hasTime.getAsBoolean();
          return reading.isComplete;
        };
    queries.sample(
        filter,
        sample,
        TraceVisitor.asLongAs(
            continues,
            trace -> {
              reading.matches +=
                  trace.spans().stream()
                      .filter(
                          span ->
                              filter.range().contains(span.startEpochNanos()) && inMesh.test(span))
                      .count();
              if (isWanted.test(trace)) {
                TraceAnalysis.add(trace, filter.range(), (double) sample.oneIn(), reading.traffic);
              }
              return Next.CONTINUE;
            }));
    return reading;
  }
}
