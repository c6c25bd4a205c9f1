package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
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

  private final class Attempt {
    final Traffic traffic = new Traffic(queries);
    long matches;
    boolean isComplete = true;
  }

  /** Traces that fail {@code isWanted} are read but ignored. */
  RemoteSample(QueryService queries, TraceFilter filter, Predicate<Trace> isWanted) {
    this.queries = queries;
    this.filter = filter;
    this.inMesh = queries.withinMesh(filter.predicate());
    this.isWanted = isWanted;
  }

  /**
   * Reads {@code first}, then larger samples while few spans match, for at most {@code
   * timeForRare}.
   */
  SampledScan.Result read(TraceIdSample first, Duration timeForRare) {
    TraceIdSample sample = first;
    Attempt attempt = read(sample, () -> true);
    Deadline deadline = new Deadline(timeForRare);
    while (!sample.isAll() && attempt.matches < WANTED_MATCHES / 2) {
      TraceIdSample larger =
          TraceIdSample.within(2L * WANTED_MATCHES, (attempt.matches + 1) * sample.oneIn());
      Attempt next = read(larger, () -> !deadline.isExpired());
      if (!next.isComplete) {
        break;
      }
      sample = larger;
      attempt = next;
    }
    return new SampledScan.Result(attempt.traffic, 1 / (double) sample.oneIn(), 1);
  }

  private Attempt read(TraceIdSample sample, BooleanSupplier hasTime) {
    Attempt attempt = new Attempt();
    BooleanSupplier continues =
        () -> {
          attempt.isComplete &= hasTime.getAsBoolean();
          return attempt.isComplete;
        };
    queries.sample(
        filter,
        sample,
        TraceVisitor.asLongAs(
            continues,
            trace -> {
              attempt.matches +=
                  trace.spans().stream()
                      .filter(
                          span ->
                              filter.range().contains(span.startEpochNanos()) && inMesh.test(span))
                      .count();
              if (isWanted.test(trace)) {
                TraceAnalysis.add(trace, filter.range(), (double) sample.oneIn(), attempt.traffic);
              }
              return Next.CONTINUE;
            }));
    return attempt;
  }
}
