package io.meshspan.query.heatmap;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.TraceComparison.Operation;
import io.meshspan.query.heatmap.MatchingSpans.Subset;
import io.meshspan.query.search.TraceSummary;
import io.meshspan.query.services.SpanFacts;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The healthy trace that another is compared with: the median of the same request without errors,
 * at its usual latency. That is not the median of all, since a fault may have lasted for hours.
 *
 * @param traceCount the number of sampled traces that it is the median of
 * @param errorCount its failed spans: 0 unless every sampled trace has some
 * @param isTypical false if the other trace has the usual latency, and this one is a faster one
 */
public record Baseline(TraceId traceId, int traceCount, long errorCount, boolean isTypical) {
  private static final long AROUND = Duration.ofDays(1).toNanos();

  /** So many fast traces in a row are a healthy period, and not some hits of a cache. */
  private static final int RUN = 10;

  /** A duration is usual up to this multiple of the slowest in the fastest run. */
  private static final double TOLERANCE = 1.5;

  /** Traces of one request have most of their steps in common. */
  private static final double MAX_DISTANCE = 0.49;

  private record Candidate(TraceId id, long start, long nanos, long errors, double distance) {}

  /**
   * Searches the day before and after a trace.
   *
   * @param before the start of a known fault, to search the day before that instead
   */
  public static Optional<Baseline> of(Trace trace, OptionalLong before, QueryService queries) {
    Span request = TraceSummary.first(trace);
    long at = Math.max(0, before.orElse(request.startEpochNanos()));
    TimeRange around = new TimeRange(at, at).widenedBy(AROUND);
    MatchingSpans named =
        MatchingSpans.of(
            queries.inMesh(MeshId.of(request.resource())),
            before.isPresent() ? new TimeRange(around.startEpochNanos(), at) : around,
            new SpanPredicate.OnService(request.service()::equals)
                .and(new SpanPredicate.OnKind(Set.of(request.kind())))
                .and(SpanPredicate.ofOperation(queries.operationNames().of(request))),
            List.of(),
            Subset.ALL);
    List<Candidate> all = sample(named, trace);
    double limit = maxDistanceOf(all);
    all.removeIf(each -> each.distance() > limit);
    double usual = TOLERANCE * slowestOfFastestRun(all);
    Optional<Baseline> typical = median(all, usual, true);
    long nanos = longestSpan(trace);
    if (typical.isEmpty() || nanos > usual || errorsIn(trace) > typical.get().errorCount()) {
      return typical;
    }
    // The fault may be in every period, or so old that the sample has too few healthy traces.
    MatchingSpans faster = named.having(SpanPredicate.OnDuration.between(0, nanos / 2));
    List<Candidate> fast = sample(faster, trace);
    fast.removeIf(each -> each.distance() > limit);
    return median(fast, nanos / 2.0, false)
        .filter(each -> each.errorCount() <= typical.get().errorCount())
        .or(() -> typical);
  }

  /** The other traces of the same request that have the fewest errors, oldest first. */
  private static List<Candidate> sample(MatchingSpans spans, Trace of) {
    OperationNames names = spans.queries().operationNames();
    Set<Operation> steps = stepsOf(of, names);
    List<Candidate> found = new ArrayList<>();
    TraceSample read =
        TraceSample.read(
            spans,
            (trace, matching) -> {
              Span first = TraceSummary.first(trace);
              double distance = distance(steps, stepsOf(trace, names));
              if (!trace.id().equals(of.id())
                  && matching.contains(first)
                  && distance <= MAX_DISTANCE) {
                found.add(
                    new Candidate(
                        trace.id(),
                        first.startEpochNanos(),
                        longestSpan(trace),
                        errorsIn(trace),
                        distance));
              }
            });
    if (!read.isComplete()) {
      spans.queries().warnOfTimeLimit("The baseline may not be a typical trace.");
    }
    long fewest = found.stream().mapToLong(Candidate::errors).min().orElse(0);
    found.removeIf(each -> each.errors() > fewest);
    found.sort(Comparator.comparingLong(Candidate::start));
    return found;
  }

  private static Set<Operation> stepsOf(Trace trace, OperationNames names) {
    Operation request = Operation.of(TraceSummary.first(trace), names);
    return trace.spans().stream()
        .filter(span -> !SpanFacts.isReport(span.name())) // the agent adds them to slow traces
        .map(span -> Operation.of(span, names))
        .filter(each -> !each.equals(request))
        .collect(Collectors.toSet());
  }

  /** The share of the shorter trace's steps that the longer lacks. A fault adds or skips steps. */
  private static double distance(Set<Operation> own, Set<Operation> others) {
    double fewest = Math.min(own.size(), others.size());
    if (fewest == 0) {
      return own.isEmpty() ? 0 : MAX_DISTANCE;
    }
    return 1 - (double) own.stream().filter(others::contains).count() / fewest;
  }

  /**
   * Traces with other steps than the closest are another request under the same name, as of a
   * gateway, if they occur at the same time. Otherwise they are another version of this one.
   */
  private static double maxDistanceOf(List<Candidate> all) {
    double close = all.stream().mapToDouble(Candidate::distance).min().orElse(0) + 0.05;
    int[] at = IntStream.range(0, all.size()).filter(i -> all.get(i).distance() <= close).toArray();
    int between = at.length == 0 ? 0 : at[at.length - 1] - at[0] + 1 - at.length;
    return 3 * between >= all.size() - at.length ? close : MAX_DISTANCE;
  }

  private static long slowestOfFastestRun(List<Candidate> all) {
    int length = Math.max(2, Math.min(RUN, all.size() / 4));
    long lowest = Long.MAX_VALUE;
    for (int end = length; end <= all.size(); end++) {
      List<Candidate> run = all.subList(end - length, end);
      lowest = Math.min(lowest, run.stream().mapToLong(Candidate::nanos).max().orElseThrow());
    }
    return lowest;
  }

  private static Optional<Baseline> median(List<Candidate> all, double limit, boolean isTypical) {
    List<Candidate> kept =
        all.stream()
            .filter(each -> each.nanos() <= limit)
            .sorted(Comparator.comparingLong(Candidate::nanos))
            .toList();
    return kept.stream()
        .skip(kept.size() / 2)
        .findFirst()
        .map(middle -> new Baseline(middle.id(), kept.size(), middle.errors(), isTypical));
  }

  private static long errorsIn(Trace trace) {
    return trace.spans().stream().filter(SpanOutcome::hasError).count();
  }

  /** The length of the whole trace would include the wait for a later consumer. */
  private static long longestSpan(Trace trace) {
    return trace.spans().stream().mapToLong(Span::durationNanos).max().orElseThrow();
  }
}
