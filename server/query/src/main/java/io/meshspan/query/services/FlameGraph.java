package io.meshspan.query.services;

import io.meshspan.model.names.SpanNames;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.UnfinishedSpans;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The wall-clock time of a service's slow requests, summed by span, method and activity. All
 * figures are those of the requests that were read; parallel spans add up.
 *
 * @param unsampledNanos the time that is known only by its span
 * @param withoutStackNanos the time of threads whose activity is known, but not their method
 * @param activities the longest, by label
 * @param frames in pre-order, longest sibling first
 * @param oneIn above 1 if a sample of the traces was read
 * @param isPartial whether a limit ended the reading early
 */
public record FlameGraph(
    int requests,
    long totalNanos,
    long unsampledNanos,
    long withoutStackNanos,
    List<Frame> activities,
    List<Frame> frames,
    long oneIn,
    boolean isPartial) {
  /** The SDK does not sample shorter spans. */
  public static final long DEFAULT_MIN_NANOS = Duration.ofMillis(100).toNanos();

  /** Enough for shares that are right within a few percent. */
  private static final int MAX_MATCHES = 4_000;

  /**
   * A box of the graph, with the span that contributed most to it.
   *
   * @param type {@code span}, {@code method}, or that of a {@link SelfTime.Part}
   */
  public record Frame(
      int depth, String type, String name, long totalNanos, TraceId trace, SpanId spanId) {}

  /**
   * Sums the requests that started in the range, or were reported in it as unfinished.
   *
   * @param name of a service, as on the map
   * @param operation empty for all
   * @throws NotFoundException if no service has this name
   */
  public static FlameGraph of(
      QueryService queries,
      String name,
      Optional<String> operation,
      long minNanos,
      TimeRange range) {
    Set<String> services = Set.copyOf(queries.services());
    String service =
        ComponentLookup.service(name, services)
            .orElseThrow(
                () -> new NotFoundException(ComponentLookup.unknown(name, List.of(), services)));
    QueryService scope =
        service.equals(name)
            ? queries
            : queries.inMesh(new MeshId(name.substring(service.length() + 1)));
    SpanPredicate ofService = new SpanPredicate.OnService(service::equals);
    SpanPredicate slow =
        SpanPredicate.OnDuration.between(minNanos, Long.MAX_VALUE)
            .and(operation.map(SpanPredicate::ofOperation).orElse(SpanPredicate.anything()));
    SpanPredicate stored =
        ofService.and(
            new SpanPredicate.Any(
                List.of(slow, new SpanPredicate.OnName(SpanNames.RUNTIME_OPEN_SPAN::equals))));
    SpanPredicate wanted = scope.withinMesh(ofService.and(slow));

    Deadline deadline = new Deadline(scope.scanTime());
    long matches =
        SpanCensus.of(
                scope, new Steps(range), range, stored, new Deadline(scope.scanTime().dividedBy(4)))
            .total();
    TraceIdSample sample = TraceIdSample.within(MAX_MATCHES, matches);
    FlameGraphBuilder graph =
        new FlameGraphBuilder(
            scope.operationNames(),
            deadline,
            span ->
                wanted.test(span)
                    && (range.contains(span.startEpochNanos())
                        || UnfinishedSpans.isPlaceholder(span)));
    scope.sample(new TraceFilter(range, stored), sample, graph);
    return graph.build(sample.oneIn());
  }
}
