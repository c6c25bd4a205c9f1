package io.meshspan.backend.api.meshspan;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.heatmap.Area;
import io.meshspan.query.heatmap.MatchingSpans;
import io.meshspan.query.heatmap.MatchingSpans.Subset;
import io.meshspan.query.protocols.Completion;
import io.meshspan.query.protocols.NodeSearch;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.Operation;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TextField;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The filters that {@code search}, {@code heatmap} and {@code differences} share.
 *
 * @param spans the matching spans of the whole range, regardless of the area
 */
record SearchParameters(MatchingSpans spans, Optional<Area> area, int limit, Form form) {
  /** TraceQL has no field for it. */
  private static final String TRACE_STATE = "w3c.tracestate=";

  private static final List<String> AREA =
      List.of("areaStart", "areaEnd", "areaMinDuration", "areaMaxDuration", "areaFailed");

  /**
   * What the fields of the search form stand for.
   *
   * @param kept by parameter, the filters that TraceQL cannot express, such as the name of a node
   */
  record Form(String traceQl, Map<String, String> kept, List<String> unknownAttributes) {}

  static SearchParameters of(ViewRequest request) {
    QueryParameters parameters = request.parameters();
    QueryService queries = request.queries();
    String subset = parameters.choice("spans", "all", "requests", "auto");
    TraceQuery query = parameters.traceQuery(request.range());
    Optional<String> service =
        query
            .service()
            .filter(
                name ->
                    !name.equals(Resource.UNKNOWN_SERVICE) && queries.services().contains(name));
    Optional<String> node = query.service().filter(any -> service.isEmpty());
    Optional<String> spanName =
        query.operation().filter(name -> isSpanName(name, query.service(), queries));
    Optional<String> operation = query.operation().filter(any -> spanName.isEmpty());
    Map<String, String> kept = new TreeMap<>();
    List<String> filters = new ArrayList<>();
    SpanPredicate condition = query.condition();
    for (String filter : parameters.all("attribute")) {
      if (filter.startsWith(TRACE_STATE)) {
        String state = filter.substring(TRACE_STATE.length()).strip();
        kept.put("tags", TRACE_STATE + Completion.quoted(state));
        condition = condition.and(new SpanPredicate.OnText(TextField.TRACE_STATE, state));
      } else {
        filters.add(filter);
      }
    }
    SearchForm form = SearchForm.of(spanName, query, filters, queries);
    node.ifPresent(name -> kept.put("service", name));
    operation.ifPresent(name -> kept.put("operation", name));
    // The stores find a service faster than an attribute of its resource.
    SpanPredicate sender =
        node.map(name -> NodeSearch.spansOf(name, queries))
            .or(() -> service.map(name -> new SpanPredicate.OnService(name::equals)))
            .orElse(SpanPredicate.anything());
    List<TraceQl> traceQl =
        Stream.of(parameters.text("q").orElse(""), form.traceQl(Stream.empty()))
            .filter(text -> !text.isEmpty())
            .map(QueryParameters::traceQl)
            .toList();
    return new SearchParameters(
        MatchingSpans.of(
            queries,
            query.range(),
            sender
                .and(condition)
                .and(operation.map(SpanPredicate::ofOperation).orElse(SpanPredicate.anything())),
            traceQl,
            Subset.valueOf(subset.toUpperCase(Locale.ROOT))),
        parameters.names().stream().anyMatch(AREA::contains)
            ? Optional.of(area(parameters))
            : Optional.empty(),
        query.limit(),
        new Form(
            form.traceQl(
                service.stream().map(name -> "resource.service.name = " + Completion.quoted(name))),
            kept,
            form.unknownAttributes()));
  }

  /** False if the spans of the operation may differ from those with this name. */
  private static boolean isSpanName(String name, Optional<String> service, QueryService queries) {
    List<Operation> all =
        service
            .map(queries::operations)
            .orElseGet(
                () ->
                    queries.operationsByService().values().stream().flatMap(List::stream).toList());
    return all.stream().anyMatch(it -> it.name().equals(name))
        && all.stream()
            .noneMatch(
                it ->
                    it.kind() == SpanKind.SERVER
                        && (OperationNames.mayHaveRoute(it.name(), name)
                            || (it.name().equals(name) && OperationNames.lacksRoute(name))));
  }

  private static Area area(QueryParameters parameters) {
    long start = Math.max(0, parameters.integer("areaStart").orElse(0));
    long end = parameters.integer("areaEnd").orElse(Long.MAX_VALUE);
    long min = parameters.duration("areaMinDuration", 0);
    long max = parameters.duration("areaMaxDuration", Long.MAX_VALUE);
    if (end < start) {
      throw new InvalidParameterException("param 'areaEnd' is before param 'areaStart'");
    } else if (max < min) {
      throw new InvalidParameterException(
          "param 'areaMaxDuration' is less than param 'areaMinDuration'");
    }
    return new Area(new TimeRange(start, end), min, max, parameters.flag("areaFailed"));
  }

  Area requiredArea() {
    return area.orElseThrow(
        () ->
            new InvalidParameterException(
                "an area is required: give at least one of " + String.join(", ", AREA)));
  }
}
