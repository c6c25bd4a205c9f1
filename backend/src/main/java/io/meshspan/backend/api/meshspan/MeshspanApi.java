package io.meshspan.backend.api.meshspan;

import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.NotFoundException;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.query.BackendStatistics;
import io.meshspan.backend.query.QueryService;
import io.meshspan.backend.query.SpanFilter;
import io.meshspan.backend.query.TraceLimit;
import io.meshspan.backend.query.TraceReader;
import io.meshspan.backend.query.analysis.LinkedReplications;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceId;
import io.meshspan.store.TraceQuery;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The API of the page, below {@code /api/meshspan}. */
public final class MeshspanApi {
  static final String NO_TRACE_ID = "\"%s\" is not a trace id: 1 to 32 hex digits, not all zero";

  private static final String REGISTRY = "/io/meshspan/registry.json";
  private static final Duration DEFAULT_RANGE = Duration.ofMinutes(15);

  private final QueryService queries;
  private final Supplier<BackendStatistics> statistics;
  private final Clock clock;

  public MeshspanApi(QueryService queries, Supplier<BackendStatistics> statistics, Clock clock) {
    this.queries = queries;
    this.statistics = statistics;
    this.clock = clock;
  }

  public void mount(ServerBuilder server) {
    server
        .service("/api/meshspan/registry", get(MeshspanApi::registry))
        .service("/api/meshspan/services", get(this::services))
        .service("/api/meshspan/search", get(this::search))
        .service("/api/meshspan/traces/{id}", get(this::trace))
        .service("/api/meshspan/families", get(this::families))
        .service("/api/meshspan/calls", get(this::calls))
        .service("/api/meshspan/status", get(this::status));
    new ProtocolApi(queries, this::range).mount(server);
  }

  private static Endpoint get(Endpoint.Handler handler) {
    return Endpoint.get(PlainText::of, handler);
  }

  private static ResponseBody registry(ApiRequest request) {
    return new ResponseBody(
        MediaType.JSON,
        out -> {
          try (InputStream registry = MeshspanApi.class.getResourceAsStream(REGISTRY)) {
            if (registry == null) {
              throw new NotFoundException("This build has no convention registry.");
            }
            registry.transferTo(out);
          }
        });
  }

  private ResponseBody services(ApiRequest request) {
    return JsonResponse.of(json -> StatisticsJson.writeServices(queries, json));
  }

  private ResponseBody search(ApiRequest request) {
    TraceQuery query = request.parameters().traceQuery(range(request));
    SpanFilter filter =
        request
            .parameters()
            .text("q")
            .map(ProtocolApi::traceQl)
            .map(SpanFilter::of)
            .orElse(SpanFilter.NONE);
    TraceLimit limit =
        request.parameters().flag("grouped")
            ? TraceLimit.newestOfEachGroup(query.limit())
            : TraceLimit.newest(query.limit());
    return JsonResponse.of(
        json -> SearchResultJson.write(queries.askedBy(request), query, filter, limit, json));
  }

  private ResponseBody trace(ApiRequest request) {
    TraceId id = request.traceId(NO_TRACE_ID);
    QueryService cancellable = queries.askedBy(request);
    boolean addsReplications = request.parameters().flag("replications");
    return JsonResponse.of(
        json ->
            read(
                cancellable,
                id,
                trace ->
                    new MeshspanTraceJson(
                            addsReplications ? LinkedReplications.addTo(trace, cancellable) : trace,
                            cancellable)
                        .write(json)));
  }

  static void read(QueryService queries, TraceId id, TraceReader reader) throws IOException {
    if (!queries.trace(id, reader)) {
      throw new NotFoundException(
          "There is no trace " + id + ": its spans have not arrived yet, or have been dropped.");
    }
  }

  private ResponseBody families(ApiRequest request) {
    TimeRange range = range(request);
    return JsonResponse.of(
        json -> StatisticsJson.writeFamilies(queries.families(range), range, json));
  }

  private ResponseBody calls(ApiRequest request) {
    TimeRange range = range(request);
    return JsonResponse.of(
        json -> StatisticsJson.writeCalls(queries.callsBetweenInstances(range), json));
  }

  private ResponseBody status(ApiRequest request) {
    int queryPort = request.context().localAddress().getPort();
    return JsonResponse.of(
        json -> StatisticsJson.writeStatus(statistics.get(), queryPort, queries, json));
  }

  private TimeRange range(ApiRequest request) {
    return request.parameters().range(TimeUnit.NANOSECONDS, clock.instant(), DEFAULT_RANGE);
  }
}
