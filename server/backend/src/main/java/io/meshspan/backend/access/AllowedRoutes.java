package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.server.Route;
import io.meshspan.backend.http.BasePath;
import java.util.Set;

/**
 * The routes of a port that a sending or a reading token may use. Every other route and method
 * needs {@link Right#ALL}, so a new route is closed until it is listed here.
 *
 * <p>An entry is the {@link Route#patternString} of one route. {@code /api/*} is the route that
 * answers unknown paths below {@code /api/}; it allows no other route there.
 *
 * @param right that the listed routes need
 * @param get routes for GET and HEAD
 * @param post routes for POST, which include gRPC methods
 */
public record AllowedRoutes(Right right, Set<String> get, Set<String> post) {
  /** A GET only gets the advice to post. */
  public static final AllowedRoutes SPANS =
      new AllowedRoutes(
          Right.SEND,
          Set.of(
              "/*",
              "/api/traces",
              "/api/v1/spans",
              "/api/v2/spans",
              "/v1/logs",
              "/v1/metrics",
              "/v1/traces"),
          Set.of(
              "/*",
              "/api/traces",
              "/api/v1/spans",
              "/api/v2/spans",
              "/grpc.health.v1.Health/*",
              "/opentelemetry.proto.collector.logs.v1.LogsService/Export",
              "/opentelemetry.proto.collector.metrics.v1.MetricsService/Export",
              "/opentelemetry.proto.collector.trace.v1.TraceService/Export",
              "/v1/logs",
              "/v1/metrics",
              "/v1/traces"));

  public static final AllowedRoutes SAMPLING =
      new AllowedRoutes(
          Right.SEND,
          Set.of("/*"),
          Set.of("/grpc.health.v1.Health/*", "/jaeger.api_v2.SamplingManager/GetSamplingStrategy"));

  /** The page, Meshspan's API and Jaeger's. Posted files are read, and not stored. */
  public static final AllowedRoutes QUERIES =
      new AllowedRoutes(
          Right.READ,
          Set.of(
              "/*",
              "/api/*",
              "/api/dependencies",
              "/api/meshspan/calls",
              "/api/meshspan/changes",
              "/api/meshspan/compare",
              "/api/meshspan/completion",
              "/api/meshspan/consumers",
              "/api/meshspan/diagram",
              "/api/meshspan/differences",
              "/api/meshspan/export",
              "/api/meshspan/families",
              "/api/meshspan/findings",
              "/api/meshspan/findings/stream",
              "/api/meshspan/flame-graph",
              "/api/meshspan/groups",
              "/api/meshspan/heatmap",
              "/api/meshspan/lint",
              "/api/meshspan/meshes",
              "/api/meshspan/names",
              "/api/meshspan/node",
              "/api/meshspan/nodes",
              "/api/meshspan/rates",
              "/api/meshspan/registry",
              "/api/meshspan/replication",
              "/api/meshspan/rings",
              "/api/meshspan/search",
              "/api/meshspan/senders",
              "/api/meshspan/service",
              "/api/meshspan/service-map",
              "/api/meshspan/services",
              "/api/meshspan/silences",
              "/api/meshspan/spans",
              "/api/meshspan/state",
              "/api/meshspan/status",
              "/api/meshspan/sums",
              "/api/meshspan/timeline",
              "/api/meshspan/topic",
              "/api/meshspan/topics",
              "/api/meshspan/traces/:id",
              "/api/meshspan/traces/:id/diagram",
              "/api/meshspan/user",
              "/api/meshspan/verdict",
              "/api/metrics/calls",
              "/api/metrics/errors",
              "/api/metrics/latencies",
              "/api/operations",
              "/api/services",
              "/api/services/:service/operations",
              "/api/traces",
              "/api/traces/:id",
              "/api/v3/operations",
              "/api/v3/services",
              "/api/v3/trace-summaries",
              "/api/v3/traces",
              "/api/v3/traces/:id",
              "/mcp"),
          Set.of(
              "/*",
              "/api/meshspan/file/compare",
              "/api/meshspan/file/differences",
              "/api/meshspan/file/heatmap",
              "/api/meshspan/file/search",
              "/api/meshspan/file/traces/:id",
              "/api/meshspan/file/traces/:id/diagram",
              "/api/transform",
              "/grpc.health.v1.Health/*",
              "/jaeger.api_v3.QueryService/*",
              "/jaeger.api_v3.QueryService/FindTraceSummaries",
              "/jaeger.api_v3.QueryService/FindTraces",
              "/jaeger.api_v3.QueryService/GetDependencies",
              "/jaeger.api_v3.QueryService/GetOperations",
              "/jaeger.api_v3.QueryService/GetServices",
              "/jaeger.api_v3.QueryService/GetTrace",
              "/mcp"));

  public static final AllowedRoutes TEMPO =
      new AllowedRoutes(
          Right.READ,
          Set.of(
              "/*",
              "/api/echo",
              "/api/metrics/query",
              "/api/metrics/query_range",
              "/api/search",
              "/api/search/tag/:tag/values",
              "/api/search/tags",
              "/api/status/buildinfo",
              "/api/traces/:id",
              "/api/v2/search/tag/:tag/values",
              "/api/v2/search/tags",
              "/api/v2/traces/:id",
              "/ready",
              "/status",
              "/status/endpoints",
              "/status/services",
              "/status/version",
              "^/api/search/tag/(?<tag>.+/.*)/values$",
              "^/api/v2/search/tag/(?<tag>.+/.*)/values$"),
          Set.of(
              "/api/v2/traces/diff",
              "/grpc.health.v1.Health/*",
              "/tempopb.StreamingQuerier/*",
              "/tempopb.StreamingQuerier/MetricsQueryInstant",
              "/tempopb.StreamingQuerier/MetricsQueryRange",
              "/tempopb.StreamingQuerier/Search",
              "/tempopb.StreamingQuerier/SearchTagValues",
              "/tempopb.StreamingQuerier/SearchTagValuesV2",
              "/tempopb.StreamingQuerier/SearchTags",
              "/tempopb.StreamingQuerier/SearchTagsV2"));

  public static final AllowedRoutes METRICS =
      new AllowedRoutes(Right.READ, Set.of("/*", "/metrics"), Set.of());

  /** The tools that {@code /mcp} offers to a reading token. */
  public static final Set<String> MCP_TOOLS =
      Set.of(
          "attribute_names",
          "attribute_values",
          "changes",
          "compare_traces",
          "consumers",
          "critical_path",
          "diagram",
          "findings",
          "flame_graph",
          "metrics",
          "node",
          "nodes",
          "replication",
          "search",
          "service",
          "service_map",
          "span_details",
          "timeline",
          "trace_topology",
          "traceql_help");

  /** These routes, and their copies under a base path. */
  AllowedRoutes alsoUnder(BasePath base) {
    return new AllowedRoutes(right, base.withCopies(get), base.withCopies(post));
  }

  Right rightFor(HttpMethod method, Route route) {
    Set<String> listed =
        switch (method) {
          case GET, HEAD -> get;
          case POST -> post;
          default -> Set.of();
        };
    return listed.contains(route.patternString()) ? right : Right.ALL;
  }
}
