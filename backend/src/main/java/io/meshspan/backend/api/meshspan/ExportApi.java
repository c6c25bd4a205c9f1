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
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;

/** Streams all traces of a time range as OTLP JSON, a trace on each line, newest first. */
final class ExportApi {
  private static final MediaType JSON_LINES = MediaType.create("application", "jsonl");

  /** A part waits longer than {@code meshspan import} retries, since it may read from a pipe. */
  private static final Timeouts TIMEOUTS = new Timeouts(Duration.ofMinutes(6), Duration.ofDays(30));

  private final QueryService queries;
  private final Function<ApiRequest, TimeRange> ranges;

  ExportApi(QueryService queries, Function<ApiRequest, TimeRange> ranges) {
    this.queries = queries.withScanTime(TIMEOUTS.whole());
    this.ranges = ranges;
  }

  void mount(ServerBuilder server) {
    server
        .route()
        .path("/api/meshspan/export")
        .requestTimeout(TIMEOUTS.whole())
        .build(Endpoint.get(PlainText::of, this::export, TIMEOUTS));
  }

  private ResponseBody export(ApiRequest request) {
    long limit = request.parameters().integer("limit").orElse(Integer.MAX_VALUE);
    if (limit < 1) {
      throw new InvalidParameterException("param 'limit' must be at least 1, not " + limit);
    }
    TraceQuery all =
        TraceQuery.newest((int) Math.min(limit, Integer.MAX_VALUE), ranges.apply(request));
    TraceQuery query = request.parameters().text("service").map(all::ofService).orElse(all);
    return new ResponseBody(
        JSON_LINES, JsonResponse.of(json -> write(query, request, json)).writer());
  }

  private void write(TraceQuery query, ApiRequest request, JsonGenerator json) throws IOException {
    json.setRootValueSeparator(null);
    ProtobufJson otlp = new ProtobufJson(json, ProtobufJson.Flavour.OTLP, field -> false);
    queries
        .askedBy(request)
        .search(
            query,
            trace -> {
              requireAllShards(request);
              json.writeStartObject();
              json.writeArrayFieldStart("resourceSpans");
              OtlpTraces.write(trace, otlp);
              json.writeEndArray();
              json.writeEndObject();
              json.writeRaw('\n');
            });
    requireAllShards(request);
  }

  /** A file cannot say that it lacks spans. */
  private static void requireAllShards(ApiRequest request) {
    if (request.warnings().isPartial()) {
      throw new StoreUnavailableException(
          "An export needs every shard. " + request.warnings().text());
    }
  }
}
