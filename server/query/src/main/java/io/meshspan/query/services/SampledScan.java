package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Reads the traces with a matching span in a range: all of them if they fit a budget, else a
 * stratified sample.
 *
 * <p>The strata are the time steps of the range. Each gets at least one run of consecutive traces,
 * which a store reads fastest, starting at a random span. A run is weighted so that its matching
 * spans add up to the step's exact count. Steps are read in random order, so that those read before
 * the deadline represent all.
 */
final class SampledScan {
  /** The total number of runs, divided among the steps in proportion to their spans. */
  private static final int RUNS = 60;

  /** The factor by which a sample may exceed its budget, because runs consist of whole traces. */
  private static final int MAX_OVERRUN = 3;

  private final QueryService queries;
  private final Steps steps;
  private final SpanPredicate test;
  private final SpanPredicate testInMesh;
  private final Predicate<Trace> isWanted;
  private final int budget;
  private final Deadline deadline;
  private long spansRead;
  private long matchesRead;

  /**
   * The spans read that start in their run's step. A long trace is read in many steps, but each
   * keeps only its part.
   */
  private long spansKept;

  /**
   * The result of a scan.
   *
   * @param share the share of the matching spans that was read, from 0 to 1
   * @param scale the factor for sums over the range; above 1 if some steps were not read
   */
  record Result(Traffic traffic, double share, double scale) {}

  /**
   * Creates a scan, which can be read once.
   *
   * @param test may test only the attributes that {@link SpanFacts#reads} accepts
   * @param isWanted traces that fail it are read but ignored
   * @param budget the maximum number of spans to read in full; a sample has about half as many
   */
  SampledScan(
      QueryService queries,
      TimeRange range,
      SpanPredicate test,
      Predicate<Trace> isWanted,
      int budget,
      Deadline deadline) {
    this.queries = queries;
    this.steps = new Steps(range);
    this.test = test;
    this.testInMesh = queries.withinMesh(test);
    this.isWanted = isWanted;
    this.budget = budget;
    this.deadline = deadline;
  }

  Result read() {
    SpanCensus census = census(steps.range());
    if (census.isComplete() && census.total() <= budget) {
      Traffic all = new Traffic(queries);
      if (census.total() == 0 || readAll(census.total(), all)) {
        return new Result(all, 1, 1);
      }
    }
    spansRead = 0;
    matchesRead = 0;
    spansKept = 0;
    return readSample(census);
  }

  private SpanCensus census(TimeRange part) {
    return SpanCensus.of(queries, steps, part, test, queries.deadline(4));
  }

  /**
   * Reads all traces. Gives up if they are projected to exceed the budget, counting their
   * non-matching spans too.
   */
  private boolean readAll(long matches, Traffic traffic) {
    Deadline ownTime = queries.deadline(4);
    boolean[] fits = {true};
    queries.scan(
        new TraceFilter(steps.range(), test, SpanFacts::reads),
        trace -> {
          count(trace, steps.range());
          double expected = (double) spansRead * (double) matches / (double) matchesRead;
          fits[0] =
              !ownTime.isExpired()
                  && (spansRead < budget / 10
                      || Math.max((double) spansRead, expected) <= 1.5 * budget);
          if (fits[0] && isWanted.test(trace)) {
            TraceAnalysis.add(trace, steps.range(), 1, traffic);
          }
          return fits[0] ? Next.CONTINUE : Next.STOP;
        });
    return fits[0];
  }

  private Result readSample(SpanCensus overall) {
    List<Integer> order = new ArrayList<>();
    int allRuns = 0;
    for (int step = 0; step < steps.count(); step++) {
      if (!overall.isComplete() || overall.count(step) > 0) {
        order.add(step);
        allRuns += runs(overall, step);
      }
    }
    Collections.shuffle(order, new Random(1));
    int quota = Math.max(1, budget / 2 / allRuns);
    Traffic traffic = new Traffic(queries);
    int done = 0;
    long matches = 0;
    boolean isCounted = true;
    while (done < order.size() && (done == 0 || !isExhausted())) {
      int step = order.get(done++);
      SpanCensus census = overall.isComplete() ? overall : census(steps.at(step));
      isCounted &= census.isComplete();
      matches += census.count(step);
      if (census.count(step) > 0) {
        readStep(step, census.randomStarts(step, runs(overall, step)), census, quota, traffic);
      }
    }
    double scale =
        overall.isComplete()
            ? (double) overall.total() / (double) matches
            : (double) order.size() / done;
    double share =
        (matches == 0 ? 1 : Math.min(1, (double) matchesRead / (double) matches)) / scale;
    // Runs of one step may overlap, so the number of spans read does not prove that all were read.
    boolean isExact = isCounted && allRuns == order.size();
    return new Result(traffic, isExact ? share : Math.min(share, 0.99), scale);
  }

  private static int runs(SpanCensus overall, int step) {
    return overall.isComplete()
        ? (int) Math.max(1, Math.round((double) RUNS * overall.count(step) / overall.total()))
        : 1;
  }

  private boolean isExhausted() {
    return deadline.isExpired() || spansKept > (long) MAX_OVERRUN * budget;
  }

  private void readStep(int step, long[] starts, SpanCensus census, int quota, Traffic traffic) {
    TimeRange range = steps.at(step);
    for (int i = 0; i < starts.length; i++) {
      long before = matchesRead;
      Map<TraceId, Trace> run = readRun(range, starts[i], quota);
      // The last run also takes the weight of the runs that are skipped.
      boolean isLast = isExhausted();
      double share = (isLast ? starts.length - i : 1.0) / starts.length;
      double weight = share * (double) census.count(step) / (double) (matchesRead - before);
      for (Trace trace : run.values()) {
        if (isWanted.test(trace)) {
          TraceAnalysis.add(trace, range, weight, traffic);
        }
      }
      if (isLast) {
        return;
      }
    }
  }

  /** Reads backwards from a time. Wraps around from the start of the step to its end. */
  private Map<TraceId, Trace> readRun(TimeRange step, long from, int quota) {
    Map<TraceId, Trace> run = new LinkedHashMap<>();
    long limit = spansRead + quota;
    for (long end : new long[] {from, step.endEpochNanos()}) {
      if (spansRead < limit) {
        queries.scan(
            new TraceFilter(new TimeRange(step.startEpochNanos(), end), test, SpanFacts::reads),
            trace -> {
              if (run.putIfAbsent(trace.id(), trace) == null) {
                count(trace, step);
              }
              return spansRead < limit ? Next.CONTINUE : Next.STOP;
            });
      }
    }
    return run;
  }

  private void count(Trace trace, TimeRange range) {
    spansRead += trace.spans().size();
    for (Span span : trace.spans()) {
      if (range.contains(span.startEpochNanos())) {
        spansKept++;
        matchesRead += testInMesh.test(span) ? 1 : 0;
      }
    }
  }
}
