package io.meshspan.query.state;

import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.query.protocols.SumsQuery;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reports of a time range and of some time before it, oldest first.
 *
 * @param readFrom present if that time has more spans than a query reads
 */
public record Reports(List<Report> all, Optional<Long> readFrom) {
  /** How far to look back for periodic reports. A node that is silent for longer has left. */
  static final Duration RECENT = Duration.ofMinutes(15);

  private static final int MAX_ITEMS = 5_000;

  /** The response of the route {@code state}. */
  public record State<T>(
      List<T> items, @Json.UnixNano Optional<Long> readFrom, boolean isPartial) {}

  static Reports read(QueryService queries, TimeRange range, Duration lookback, String... names) {
    Selection wanted = Selection.of(names);
    TimeRange whole = range.startingEarlier(lookback.toNanos());
    TimeRange newest = wanted.newest(queries, whole, SumsQuery.MAX_SPANS);
    SpanColumns columns = SpanColumns.declaredFor(wanted.names());
    Map<MeshId, NodeNames> byMesh = new HashMap<>();
    List<Supplier<Report>> unnamed = new ArrayList<>(); // a name depends on all nodes of its mesh
    columns.read(
        queries,
        newest,
        wanted.predicate(),
        (span, fields) -> {
          var series = span.series();
          MeshId mesh = queries.nodes().processOf(series.resource()).mesh();
          NodeNames nodes = byMesh.computeIfAbsent(mesh, any -> NodeNames.of(queries, List.of()));
          String id = fields.text(ProcessIdentity.NODE_ID);
          long start = span.startEpochNanos();
          long nanos = span.durationNanos();
          var trace = span.traceId();
          var copy = columns.copy(fields);
          var sender = nodes.add(series.resource(), id, start);
          unnamed.add(
              () -> new Report(nodes.name(sender), mesh, start, nanos, trace, series, copy));
        });
    return new Reports(
        unnamed.stream()
            .map(Supplier::get)
            .sorted( // stores return ties in any order
                Comparator.comparingLong(Report::start)
                    .thenComparing(Report::node)
                    .thenComparingLong(Report::durationNanos))
            .toList(),
        ScanBudget.cutAt(newest.startEpochNanos(), whole));
  }

  /** Replays each mesh's reports. Its most important items must come first. */
  <T> State<T> replay(Function<List<Report>, Stream<T>> ofMesh) {
    List<T> items = groups(all, Report::mesh).stream().flatMap(ofMesh).toList();
    return new State<>(
        items.stream().limit(MAX_ITEMS).toList(), readFrom, items.size() > MAX_ITEMS);
  }

  /**
   * A node that has been silent since this time has left its mesh. It does not depend on the
   * range's start, unless the whole mesh has ended: a range with its end shows its last state.
   */
  static long leftBefore(List<Report> ofMesh, TimeRange range) {
    long newest = last(ofMesh).start();
    long limit = range.endEpochNanos() - RECENT.toNanos();
    return newest < limit && range.contains(newest) ? newest - RECENT.toNanos() : limit;
  }

  static Collection<List<Report>> groups(List<Report> reports, Function<Report, ?> key) {
    return reports.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** Groups by an attribute that only some spans have. With one value, that is true for all. */
  static Collection<List<Report>> groupsByOptional(List<Report> reports, String key) {
    long values = reports.stream().flatMap(it -> it.optionalText(key).stream()).distinct().count();
    return groups(reports, it -> values > 1 ? it.text(key) : "");
  }

  static Report last(List<Report> reports) {
    return reports.get(reports.size() - 1);
  }

  /** The newest value of an attribute. */
  static Optional<String> latest(List<Report> reports, String key) {
    return reports.stream().flatMap(it -> it.optionalText(key).stream()).reduce((a, b) -> b);
  }

  /** The reports with a value that no majority of them has. */
  static Stream<Report> outvoted(List<Report> reports, String key) {
    return groups(reports, it -> it.text(key)).stream()
        .filter(side -> 2 * side.size() <= reports.size())
        .flatMap(List::stream);
  }
}
