package io.meshspan.backend.api.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.tempo.diff.TraceDiffEndpoint;
import io.meshspan.backend.http.PlainText;
import io.meshspan.query.QueryService;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tempo's query API. */
public final class TempoApi {
  /** Name of the gRPC service. */
  public static final String SERVICE = "tempopb.StreamingQuerier";

  private final QueryService queries;
  private final String version;

  public TempoApi(QueryService queries, String version) {
    this.queries = queries;
    this.version = version;
  }

  /** Adds the endpoints over HTTP and gRPC. */
  public void mount(ServerBuilder server) {
    new StreamingQuerier(queries, System::nanoTime).mount(server);
    queryEndpoints()
        .forEach(
            (path, endpoint) -> {
              server.service(path, endpoint);
              if (path.contains("{tag}")) { // a name may have slashes, as Kubernetes' labels do
                server.service("regex:^" + path.replace("{tag}", "(?<tag>.+/.*)") + "$", endpoint);
              }
            });
    statusEndpoints().forEach(server::service);
    server.serviceUnder(
        "/", (context, request) -> error(HttpStatus.NOT_FOUND, "404 page not found"));
  }

  private Map<String, Endpoint> queryEndpoints() {
    Map<String, Endpoint> endpoints = new LinkedHashMap<>();
    endpoints.put("/api/echo", text("echo\n"));
    endpoints.put("/ready", text("ready\n"));
    TraceEndpoints traces = new TraceEndpoints(queries);
    endpoints.put("/api/traces/{id}", get(traces::traceV1));
    endpoints.put("/api/v2/traces/{id}", get(traces::traceV2));
    endpoints.put(
        "/api/v2/traces/diff", Endpoint.post(TempoApi::error, new TraceDiffEndpoint(queries)));
    endpoints.put("/api/search", get(this::search));
    endpoints.put("/api/metrics/query_range", get(this::metricsRange));
    endpoints.put("/api/metrics/query", get(this::metricsInstant));
    endpoints.put(
        "/api/search/tags",
        get(request -> TempoJson.of(tags(request).namesV1(request.parameters()))));
    endpoints.put(
        "/api/v2/search/tags",
        get(request -> TempoJson.of(tags(request).namesV2(request.parameters()))));
    endpoints.put(
        "/api/search/tag/{tag}/values",
        get(
            request ->
                TempoJson.of(tags(request).valuesV1(request.path("tag"), request.parameters()))));
    endpoints.put(
        "/api/v2/search/tag/{tag}/values",
        get(
            request ->
                TempoJson.of(tags(request).valuesV2(request.path("tag"), request.parameters()))));
    return endpoints;
  }

  private Map<String, Endpoint> statusEndpoints() {
    String versionText = "GET /status/version\nmeshspan, version " + version + "\n";
    String services = "GET /status/services\nquery-frontend Running\n";
    String endpoints =
        "GET /status/endpoints\n" + String.join("\n", queryEndpoints().keySet()) + "\n";
    return Map.of(
        "/api/status/buildinfo",
        get(request -> JsonResponse.of(this::writeBuildInfo)),
        "/status",
        text(versionText + services + endpoints),
        "/status/version",
        text(versionText),
        "/status/services",
        text(services),
        "/status/endpoints",
        text(endpoints));
  }

  // Older data sources choose their requests by the version. The other fields are unknown.
  private void writeBuildInfo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("version", version);
    for (String field : List.of("revision", "branch", "buildUser", "buildDate", "goVersion")) {
      json.writeStringField(field, "");
    }
    json.writeEndObject();
  }

  private static Endpoint get(Endpoint.Handler handler) {
    return Endpoint.get(TempoApi::error, handler);
  }

  private static Endpoint text(String text) {
    return get(request -> ResponseBody.text(text));
  }

  private static HttpResponse error(HttpStatus status, String message) {
    return message.isEmpty()
        ? HttpResponse.of(ResponseHeaders.of(status))
        : PlainText.of(status, message);
  }

  private TagEndpoints tags(ApiRequest request) {
    return new TagEndpoints(queries.askedBy(request));
  }

  private ResponseBody search(ApiRequest request) {
    TempoSearch search = TempoSearch.of(request.parameters());
    return JsonResponse.of(json -> search.write(queries.askedBy(request), json));
  }

  private ResponseBody metricsRange(ApiRequest request) {
    MetricsRequest.Result result =
        new TempoMetricsParameters(request.parameters()).range().run(queries.askedBy(request));
    return JsonResponse.of(json -> SeriesMessages.writeRange(result, json));
  }

  private ResponseBody metricsInstant(ApiRequest request) {
    return TempoJson.of(
        SeriesMessages.instant(
            new TempoMetricsParameters(request.parameters())
                .instant()
                .run(queries.askedBy(request))));
  }
}
