package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.SpanKind;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sums all operations from the store's columns. Its cost hardly depends on their attributes. */
final class OperationScan {
  /** Each takes about 5 KB. */
  private static final int MAX_SERIES = 10_000;

  /** The baseline is read first, and must leave room for what is new. */
  private static final int MAX_BASELINE_SERIES = 8_000;

  private static final List<String> HOSTS =
      List.of("peer.service", "server.address", "net.peer.name");
  private static final List<String> PORTS = List.of("server.port", "net.peer.port");
  private static final SpanPredicate LACKS_ROUTE =
      new SpanPredicate.OnName(OperationNames::lacksRoute)
          .and(new SpanPredicate.OnKind(Set.of(SpanKind.SERVER)));
  private static final SpanPredicate OTHERS =
      new SpanPredicate.Any(
          List.of(
              new SpanPredicate.OnName(name -> !OperationNames.lacksRoute(name)),
              new SpanPredicate.OnKind(EnumSet.complementOf(EnumSet.of(SpanKind.SERVER)))));

  /** Where a span is counted. */
  record Place(Operation operation, Node node, Operation.Series series) {}

  private final ChangeScan scan;
  private final SettingChanges settings;
  private final Window window;
  private final SpanColumns columns;
  private final SpanColumns withPaths;
  private final Map<Operation.Key, Operation> operations = new LinkedHashMap<>();
  private final Map<String, Long> typedSpans = new HashMap<>();
  private int seriesCount;

  /** These lack a part of their baseline, so a further series of them would look new. */
  private final Set<String> refused = new HashSet<>();

  OperationScan(ChangeScan scan, SettingChanges settings) {
    this.settings = settings;
    this.scan = scan;
    window = scan.window;
    columns =
        new SpanColumns(
            Stream.concat(
                Stream.of(HOSTS, PORTS, StatusCodes.KEYS).flatMap(List::stream),
                scan.declarations.subjectKeys()));
    withPaths =
        new SpanColumns(Stream.concat(columns.keys().stream(), OperationNames.KEYS.stream()));
  }

  /** Also counts the spans of each node, and passes the resources of nodes to the settings. */
  Collection<Operation> read(Predicate<String> names) {
    SpanPredicate all = scan.named(names.and(it -> !scan.declarations.isStatus(it)));
    TimeRange baseline = new TimeRange(window.from, Math.max(window.from, window.start - 1));
    for (TimeRange range : List.of(baseline, window.range())) {
      // Paths would multiply the groups, so they are read only where a route is missing.
      sum(columns, range, all.and(OTHERS));
      sum(withPaths, range, all.and(LACKS_ROUTE));
    }
    // Statuses are only counted. Their subjects would multiply the groups too.
    sum(
        new SpanColumns(Stream.of()),
        window.whole(),
        scan.named(names.and(scan.declarations::isStatus)));
    return operations.values();
  }

  private void sum(SpanColumns keys, TimeRange range, SpanPredicate wanted) {
    scan.queries.sum(
        keys.projection(range, wanted),
        new SpanGrouping(window.from, window.step, true, true),
        scan.inTime(spans -> add(spans, keys.fieldsOf(spans))));
  }

  private void add(SpanCursor spans, SpanFields fields) {
    SeriesKey series = spans.series();
    Node node = scan.node(series.resource(), spans, fields);
    if (node == null) {
      return;
    }
    long at = spans.startEpochNanos();
    int step = window.indexOf(at);
    node.add(step, at, spans.count());
    node.hasHeartbeat |= scan.declarations.isStatus(series.name());
    settings.addVersion(node, series.resource(), at);
    if (scan.declarations.isTyped(series.name())) {
      typedSpans.merge(series.name(), spans.count(), Long::sum);
    }
    int limit = step < window.first ? MAX_BASELINE_SERIES : MAX_SERIES;
    Place place = placeOf(node, series.name(), series.kind(), fields, limit);
    if (place != null) {
      place
          .operation()
          .add(place.series(), spans, step, SpanOutcome.of(series.status(), fields), window);
    }
  }

  SpanColumns columns() {
    return withPaths;
  }

  /** Returns null for a status, and if there are too many operations. */
  private Place placeOf(Node node, String name, SpanKind kind, SpanFields fields, int limit) {
    Place known = find(node, name, kind, fields);
    if (known != null || scan.declarations.isStatus(name) || refused.contains(name)) {
      return known;
    } else if (!scan.hasRoom(seriesCount, limit, "operations")) {
      if (refused.size() < MAX_SERIES) {
        refused.add(name);
      }
      return null;
    }
    Operation operation =
        operations.computeIfAbsent(
            keyOf(node, name, kind, fields), key -> new Operation(key, window.steps));
    Operation.Series series = new Operation.Series(window.steps);
    operation.nodes.put(node, series);
    seriesCount++;
    return new Place(operation, node, series);
  }

  /** Returns null if the span was not counted. The node may be null. */
  Place find(Node node, String name, SpanKind kind, SpanFields fields) {
    Operation operation =
        node == null || scan.declarations.isStatus(name)
            ? null
            : operations.get(keyOf(node, name, kind, fields));
    Operation.Series series = operation == null ? null : operation.nodes.get(node);
    return series == null ? null : new Place(operation, node, series);
  }

  private Operation.Key keyOf(Node node, String name, SpanKind kind, SpanFields fields) {
    String operation = scan.queries.operationNames().of(node.service(), name, kind, fields);
    return new Operation.Key(
        node.mesh, node.service(), operation, kind, subjectOf(name, kind, fields));
  }

  /** The number of typed spans with each name. */
  Map<String, Long> typedSpans() {
    return typedSpans;
  }

  private String subjectOf(String name, SpanKind kind, SpanFields fields) {
    if (scan.declarations.isTyped(name)) {
      return scan.declarations.subjectOf(name, fields);
    } else if (kind != SpanKind.CLIENT && kind != SpanKind.PRODUCER) {
      return "";
    }
    return fields
        .firstText(HOSTS)
        .map(host -> "to " + host + fields.firstText(PORTS).map(port -> ":" + port).orElse(""))
        .orElse("");
  }
}
