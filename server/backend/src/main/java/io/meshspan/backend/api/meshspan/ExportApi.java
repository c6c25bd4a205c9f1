package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.http.BackpressuredResponse.Timeouts;
import io.meshspan.backend.http.PlainText;
import io.meshspan.query.QueryService;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * Streams traces as OTLP JSON, a trace on each line: all of a time range, newest first, or those
 * with some ids.
 */
record ExportApi(QueryService queries, Clock clock) {
  private static final MediaType JSON_LINES = MediaType.create("application", "jsonl");

  /**
   * The client may be piped into {@code meshspan import}, so the timeout exceeds that command's
   * retries.
   */
  private static final Timeouts TIMEOUTS = new Timeouts(Duration.ofMinutes(6), Duration.ofDays(30));

  private interface Source {
    void read(QueryService queries, TraceReader reader) throws IOException;
  }

  void mount(ServerBuilder server) {
    server
        .route()
        .path("/api/meshspan/export")
        .requestTimeout(TIMEOUTS.whole())
        .build(Endpoint.get(PlainText::of, this::export, TIMEOUTS));
  }

  private ResponseBody export(ApiRequest http) {
    QueryService scoped = queries.withScanTime(TIMEOUTS.whole()).askedBy(http);
    ViewRequest request = new ViewRequest(http, scoped, clock.instant());
    Source source = http.parameters().all("id").isEmpty() ? ofRange(request) : ofIds(http);
    return new ResponseBody(
        JSON_LINES, JsonResponse.of(json -> write(source, request, json)).writer());
  }

  /** Leaves out traces that are not stored. */
  private static Source ofIds(ApiRequest request) {
    for (String other : List.of("service", "limit", "start", "end")) {
      if (request.parameters().text(other).isPresent()) {
        throw new InvalidParameterException("param '" + other + "' cannot be combined with 'id'");
      }
    }
    List<TraceId> ids =
        request.parameters().all("id").stream().map(TraceApi::traceId).distinct().toList();
    return (scoped, reader) -> {
      for (TraceId id : ids) {
        scoped.trace(id, reader);
      }
    };
  }

  private static Source ofRange(ViewRequest request) {
    long limit = request.parameters().integer("limit").orElse(Integer.MAX_VALUE);
    if (limit < 1) {
      throw new InvalidParameterException("param 'limit' must be at least 1, not " + limit);
    }
    TraceQuery all = TraceQuery.newest((int) Math.min(limit, Integer.MAX_VALUE), request.range());
    TraceQuery query = request.parameters().text("service").map(all::ofService).orElse(all);
    return (scoped, reader) -> scoped.search(query, reader);
  }

  private static void write(Source source, ViewRequest request, JsonGenerator json)
      throws IOException {
    json.setRootValueSeparator(null);
    ProtobufJson otlp = new ProtobufJson(json, ProtobufJson.Flavour.OTLP, field -> false);
    source.read(
        request.allMeshes(),
        trace -> {
          requireAllShards(request.http());
          json.writeStartObject();
          json.writeArrayFieldStart("resourceSpans");
          OtlpTraces.write(trace, otlp);
          json.writeEndArray();
          json.writeEndObject();
          json.writeRaw('\n');
        });
    requireAllShards(request.http());
  }

  /** Fails if a shard did not respond, since an exported file cannot be marked as partial. */
  private static void requireAllShards(ApiRequest request) {
    if (request.warnings().isPartial()) {
      throw new StoreUnavailableException(
          "An export needs every shard. " + request.warnings().text());
    }
  }
}
