package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.diagram.Diagrams;
import io.meshspan.backend.file.SpanFile;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagram.DiagramFormat;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.LinkedReplications;
import io.meshspan.query.analysis.TraceComparison;
import io.meshspan.query.heatmap.Baseline;
import io.meshspan.query.heatmap.Differences;
import io.meshspan.query.heatmap.Heatmap;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The routes that search, read and compare traces. Below {@code file/}, the same routes answer from
 * the file in a POST, which is not stored.
 */
final class TraceApi {
  private static final String NO_TRACE_ID =
      "\"%s\" is not a trace id: 1 to 32 hex digits, not all zero";
  private static final String NO_BASELINE =
      "No other trace of this request was found within a day. Enter a trace ID.";
  private static final String NO_TIME =
      "The search for a baseline was incomplete. Enter a trace ID.";
  private static final int MAX_FILE_BYTES = 64 << 20;
  private static final int DEFAULT_STEPS = 120;
  private static final int MIN_STEPS = 2;
  private static final int MAX_STEPS = 500;

  private final QueryService stored;
  private final Supplier<List<Finding>> findings;
  private final Clock clock;

  /** Answers from the store or from a file. */
  private interface Route {
    void write(ViewRequest request, JsonGenerator json) throws IOException;
  }

  TraceApi(QueryService stored, Supplier<List<Finding>> findings, Clock clock) {
    this.stored = stored;
    this.findings = findings;
    this.clock = clock;
  }

  void mount(ServerBuilder server) {
    mount(server, "search", TraceApi::search);
    mount(server, "heatmap", TraceApi::heatmap);
    mount(server, "differences", TraceApi::differences);
    mount(server, "traces/{id}", this::trace);
    mount(server, "traces/{id}/diagram", TraceApi::diagram);
    mount(server, "compare", TraceApi::compare);
  }

  private void mount(ServerBuilder server, String path, Route route) {
    Endpoint.Handler get =
        request -> MeshspanResponse.of(request, json -> write(route, request, stored, json));
    Endpoint.Handler post = request -> JsonResponse.of(json -> writeFromFile(route, request, json));
    server
        .service("/api/meshspan/" + path, Endpoint.get(PlainText::of, get))
        .route()
        .path("/api/meshspan/file/" + path)
        .maxRequestLength(MAX_FILE_BYTES)
        .build(Endpoint.post(PlainText::of, post));
  }

  private void write(Route route, ApiRequest request, QueryService source, JsonGenerator json)
      throws IOException {
    route.write(new ViewRequest(request, source.askedBy(request), clock.instant()), json);
  }

  /** One file at a time, since its spans are held in memory. */
  private synchronized void writeFromFile(Route route, ApiRequest request, JsonGenerator json)
      throws IOException {
    SpanFile file = SpanFile.read(request.body().array());
    if (file.queries().counts().spans() == 0) {
      throw new InvalidParameterException(
          "The file has no spans in a format of OTLP, Jaeger, Zipkin or Tempo. "
              + String.join(" ", file.problems()));
    }
    register(file.queries());
    json.writeStartObject();
    ViewJson.writeField("problems", file.problems(), json);
    json.writeFieldName("answer");
    write(route, request, file.queries(), json);
    json.writeEndObject();
  }

  /** Registers nodes and routes first, so that each has the same name in all traces of a file. */
  private static void register(QueryService file) {
    file.scan(
        TraceFilter.of(new TimeRange(0, Long.MAX_VALUE)),
        trace -> {
          file.nodes().observe(trace.spans());
          trace.spans().forEach(file.operationNames()::of);
          return TraceVisitor.Next.CONTINUE;
        });
  }

  private static void search(ViewRequest request, JsonGenerator json) throws IOException {
    QueryParameters parameters = request.parameters();
    boolean isByDuration = parameters.choice("sort", "start", "duration").equals("duration");
    new SearchResultJson(
            SearchParameters.of(request),
            isByDuration,
            parameters.flag("grouped"),
            parameters.text("by"))
        .write(request.queries(), json);
  }

  private static void heatmap(ViewRequest request, JsonGenerator json) throws IOException {
    int steps = request.parameters().number("steps", DEFAULT_STEPS, MIN_STEPS, MAX_STEPS);
    ViewJson.write(Heatmap.of(SearchParameters.of(request).spans(), steps), json);
  }

  private static void differences(ViewRequest request, JsonGenerator json) throws IOException {
    SearchParameters search = SearchParameters.of(request);
    ViewJson.write(Differences.of(search.spans(), search.requiredArea()), json);
  }

  private void trace(ViewRequest request, JsonGenerator json) throws IOException {
    QueryService queries = request.allMeshes();
    boolean addsReplications = request.parameters().flag("replications");
    boolean isCompact = request.parameters().flag("compact");
    read(
        queries,
        request.http().traceId(NO_TRACE_ID),
        trace -> {
          Trace whole = addsReplications ? LinkedReplications.addTo(trace, queries) : trace;
          new MeshspanTraceJson(whole, queries, findings.get(), isCompact).write(json);
        });
  }

  private static void diagram(ViewRequest request, JsonGenerator json) throws IOException {
    QueryService queries = request.allMeshes();
    read(
        queries,
        request.http().traceId(NO_TRACE_ID),
        trace ->
            json.writeRawValue(
                DiagramFormat.JSON.write(
                    Diagrams.ofTrace(queries, LinkedReplications.addTo(trace, queries)),
                    ZoneOffset.UTC)));
  }

  record Comparison(@JsonUnwrapped TraceComparison traces, Optional<Baseline> baseline) {}

  /** Without {@code first}, the second trace is compared with its baseline. */
  private static void compare(ViewRequest request, JsonGenerator json) throws IOException {
    Optional<TraceId> given = request.parameters().text("first").map(TraceApi::traceId);
    OptionalLong before = request.parameters().integer("before");
    read(
        request.allMeshes(),
        traceId(request.parameters().required("second")),
        second -> {
          QueryService queries = request.allMeshes().whileReading(second);
          Optional<Baseline> baseline =
              given.isEmpty() ? Baseline.of(second, before, queries) : Optional.empty();
          String ifNone = queries.warnings().list().isEmpty() ? NO_BASELINE : NO_TIME;
          read(
              queries,
              given
                  .or(() -> baseline.map(Baseline::traceId))
                  .orElseThrow(() -> new NotFoundException(ifNone)),
              first ->
                  ViewJson.write(
                      new Comparison(TraceComparison.of(first, second, queries), baseline), json));
        });
  }

  static TraceId traceId(String text) {
    return TraceId.ofHex(text)
        .orElseThrow(() -> new InvalidParameterException(NO_TRACE_ID.formatted(text)));
  }

  private static void read(QueryService queries, TraceId id, TraceReader reader)
      throws IOException {
    if (!queries.trace(id, reader)) {
      throw new NotFoundException(
          "There is no trace " + id + ": its spans have not arrived yet, or have been dropped.");
    }
  }
}
