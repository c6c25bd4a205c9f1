package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.http.PlainText;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.dependencies.Dependencies;
import io.meshspan.query.dependencies.Dependency;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.Operation;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Jaeger's query API, version 1. */
public final class JaegerApi {
  static final String TRACE_NOT_FOUND = "trace not found";
  private static final String TIME_LIMIT_REACHED =
      "older traces were not searched: that takes too long; choose a shorter time range";
  private static final Duration SEARCH_LOOKBACK = Duration.ofDays(2);

  private final QueryService queries;
  private final BiFunction<byte[], Consumer<String>, List<Span>> otlpJsonDecoder;
  private final Clock clock;

  /**
   * @param otlpJsonDecoder throws an {@link IllegalArgumentException} with a message for the client
   */
  public JaegerApi(
      QueryService queries,
      BiFunction<byte[], Consumer<String>, List<Span>> otlpJsonDecoder,
      Clock clock) {
    this.queries = queries;
    this.otlpJsonDecoder = otlpJsonDecoder;
    this.clock = clock;
  }

  /**
   * Adds {@code /api/services}, {@code /api/operations}, {@code /api/traces}, {@code
   * /api/dependencies}, {@code /api/metrics}, {@code /api/archive} and {@code /api/transform}.
   */
  public void mount(ServerBuilder server) {
    new JaegerMetricsEndpoint(queries, clock).mount(server);
    new TraceUpload(queries, otlpJsonDecoder).mount(server);
    server
        .service("/api/services", get(this::services))
        .service("/api/services/{service}/operations", get(this::operationNames))
        .service("/api/operations", get(this::operations))
        .service("/api/traces", get(this::search))
        .service("/api/traces/{id}", get(this::trace))
        .service("/api/dependencies", get(this::dependencies))
        .serviceUnder(
            "/api/",
            (context, request) -> PlainText.of(HttpStatus.NOT_FOUND, "404 page not found"));
  }

  static Endpoint get(Endpoint.Handler handler) {
    return Endpoint.get(JaegerEnvelope::error, handler);
  }

  private ResponseBody services(ApiRequest request) {
    return new JaegerEnvelope(request).all(queries.askedBy(request).services());
  }

  private ResponseBody operationNames(ApiRequest request) {
    QueryService scoped = queries.askedBy(request);
    String service = serviceInPath(request.path("service"), scoped);
    List<String> names =
        scoped.operations(service).stream().map(Operation::name).distinct().toList();
    JaegerEnvelope envelope = new JaegerEnvelope(request);
    return names.isEmpty() ? envelope.data(JsonGenerator::writeNull) : envelope.all(names);
  }

  /** Jaeger decodes the path twice, so some clients encode it twice. Grafana encodes it once. */
  private static String serviceInPath(String name, QueryService queries) {
    try {
      return queries.services().contains(name)
          ? name
          : URLDecoder.decode(name, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException encodedOnce) {
      return name;
    }
  }

  record NamedKind(String name, String spanKind) {}

  private ResponseBody operations(ApiRequest request) {
    String service = request.parameters().required("service");
    Optional<String> kind =
        request.parameters().text("spanKind").map(text -> text.toLowerCase(Locale.ROOT));
    return new JaegerEnvelope(request)
        .all(
            queries.askedBy(request).operations(service).stream()
                .map(each -> new NamedKind(each.name(), JaegerTags.kind(each.kind())))
                .filter(each -> kind.isEmpty() || kind.get().equals(each.spanKind()))
                .toList());
  }

  private ResponseBody search(ApiRequest request) {
    List<TraceId> ids = JaegerSearchParameters.traceIds(request.parameters());
    QueryParameters parameters = request.parameters();
    // As in Jaeger, ids replace the conditions, which must be valid all the same.
    TraceQuery query =
        parameters.traceQuery(
            parameters.range(TimeUnit.MICROSECONDS, clock.instant(), SEARCH_LOOKBACK));
    return ids.isEmpty() ? searchByConditions(request, query) : findByIds(request, ids);
  }

  private ResponseBody searchByConditions(ApiRequest request, TraceQuery query) {
    request.parameters().required("service");
    JaegerEnvelope envelope = new JaegerEnvelope(request);
    return envelope.list(
        json ->
            reportTimeLimit(
                queries.askedBy(request).search(query, writer(request, json)), envelope));
  }

  private static TraceReader writer(ApiRequest request, JsonGenerator json) {
    boolean isRaw = request.parameters().flag("raw");
    return trace ->
        JaegerTraceJson.write(
            isRaw ? trace : ClockWarnings.addTo(trace, request.warnings().list()), json);
  }

  private static void reportTimeLimit(Completeness completeness, JaegerEnvelope envelope) {
    if (completeness == Completeness.OUT_OF_TIME) {
      envelope.addError(TIME_LIMIT_REACHED);
    }
  }

  private ResponseBody findByIds(ApiRequest request, List<TraceId> ids) {
    JaegerEnvelope envelope = new JaegerEnvelope(request);
    return envelope.list(
        json -> {
          QueryService cancellable = queries.askedBy(request);
          for (TraceId id : ids) {
            if (!cancellable.trace(id, writer(request, json))) {
              envelope.addError(TRACE_NOT_FOUND, id);
            }
          }
        });
  }

  private ResponseBody trace(ApiRequest request) {
    request.parameters().checkTimeHints();
    TraceId id = JaegerSearchParameters.traceId(request.path("id"));
    return new JaegerEnvelope(request)
        .list(
            json -> {
              if (!queries.askedBy(request).trace(id, writer(request, json))) {
                throw new NotFoundException(TRACE_NOT_FOUND);
              }
            });
  }

  private ResponseBody dependencies(ApiRequest request) {
    Optional<String> service = request.parameters().text("service");
    TimeRange range = JaegerSearchParameters.lookback(request.parameters(), clock.instant());
    JaegerEnvelope envelope = new JaegerEnvelope(request);
    return envelope.list(
        json -> {
          Dependencies dependencies = Dependencies.of(queries.askedBy(request), range);
          for (Dependency each : dependencies.sorted()) {
            if (service.isEmpty()
                || service.get().equals(each.parent())
                || service.get().equals(each.child())) {
              json.writePOJO(each);
            }
          }
          reportTimeLimit(dependencies.completeness(), envelope);
        });
  }
}
