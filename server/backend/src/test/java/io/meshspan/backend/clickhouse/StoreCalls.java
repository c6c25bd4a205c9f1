package io.meshspan.backend.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Timestamp;
import io.meshspan.backend.page.ScriptedRing;
import io.meshspan.proto.jaeger.FindTraceSummariesRequest;
import io.meshspan.proto.jaeger.FindTracesRequest;
import io.meshspan.proto.jaeger.GetDependenciesRequest;
import io.meshspan.proto.jaeger.GetOperationsRequest;
import io.meshspan.proto.jaeger.GetServicesRequest;
import io.meshspan.proto.jaeger.GetTraceRequest;
import io.meshspan.proto.jaeger.TraceQueryParameters;
import io.meshspan.proto.tempo.QueryInstantRequest;
import io.meshspan.proto.tempo.QueryRangeRequest;
import io.meshspan.proto.tempo.SearchRequest;
import io.meshspan.proto.tempo.SearchTagValuesRequest;
import io.meshspan.proto.tempo.SearchTagsRequest;
import java.net.URLEncoder;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls of every route, gRPC method and tool that reads spans, about {@link VariedSpans}. */
final class StoreCalls {
  private static final String JAEGER = "/jaeger.api_v3.QueryService/";
  private static final String TEMPO = "/tempopb.StreamingQuerier/";
  private static final String ERRORS = "{ status = error }";

  /** Exemplars are a sample, which depends on the order of reading. */
  private static final String NO_EXEMPLARS = " with (exemplars = false)";

  private static final String RATE =
      "{ name =~ \"raft.*\" } | rate() by (resource.service.name)" + NO_EXEMPLARS;

  private final VariedSpans spans;
  private final long from;
  private final long to;

  StoreCalls(VariedSpans spans) {
    this.spans = spans;
    this.from = spans.from().getEpochSecond();
    this.to = spans.to().getEpochSecond();
  }

  /** Those that take no trace id. */
  Stream<ApiCall> ofRanges() {
    return Stream.of(meshspan(), jaeger(), jaegerGrpc(), tempo(), tempoGrpc(), tools())
        .flatMap(calls -> calls);
  }

  static ApiCall pageOfTrace(String id) {
    return ApiCall.get("/api/meshspan/traces/" + id + "?replications=true");
  }

  /** Those that read one trace, or compare it with itself. */
  static Stream<ApiCall> ofTrace(String id) {
    return Stream.of(
        pageOfTrace(id),
        ApiCall.get("/api/meshspan/compare?first=" + id + "&second=" + id),
        ApiCall.get("/api/traces/" + id),
        ApiCall.get("/api/v3/traces/" + id),
        ApiCall.post("/api/archive/" + id, ""),
        ApiCall.grpc(JAEGER + "GetTrace", GetTraceRequest.newBuilder().setTraceId(id).build()),
        ApiCall.get("/api/traces/" + id).toTempo(),
        ApiCall.post(
                "/api/v2/traces/diff",
                "{'base':{'traceId':'%s'},'compare':{'traceId':'%s'}}".formatted(id, id))
            .toTempo(),
        ApiCall.tool("trace_topology", "'trace_id':'" + id + "'"),
        ApiCall.tool("critical_path", "'trace_id':'" + id + "'"),
        ApiCall.tool("span_details", "'trace_id':'" + id + "','span_id':'0000000000000001'"),
        ApiCall.tool("compare_traces", "'first':'%s','second':'%s'".formatted(id, id)));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private Stream<ApiCall> meshspan() {
    return Stream.of(
            "services?",
            "families?",
            "meshes?",
            "changes?",
            "changes?mesh=kafka",
            "calls?",
            "calls?mesh=eu",
            "nodes?",
            "nodes?mesh=zookeeper",
            "replication?",
            "replication?topic=payments",
            "rings?node=" + ScriptedRing.id(0),
            "consumers?",
            "consumers?group=billing",
            "topics?",
            "rates?",
            "senders?",
            "rates?by=service&mesh=kafka",
            "service-map?",
            "service-map?mesh=eu",
            "service?name=stock",
            "flame-graph?service=web",
            "service?name=" + encoded("PostgreSQL stock"),
            "sums?name=raft.commit&by=raft.role&value=raft.commit.index&steps=15",
            "sums?name=raft.log_replicate&filter=" + encoded("{ duration > 100ms }"),
            "state?of=links",
            "state?of=proposals",
            "spans?limit=1000&q=" + encoded(ERRORS),
            "search?limit=30",
            "search?grouped=true&limit=10&mesh=us",
            "search?service=web&minDuration=100ms&by=name",
            "search?tags=" + encoded("{\"late\":\"2\"}"),
            "search?q=" + encoded("{ name = \"PUT /orders\" } >> { duration > 350ms }"),
            "search?sort=duration&spans=requests&limit=10&service=web",
            "heatmap?",
            "heatmap?spans=auto&mesh=eu",
            "differences?spans=requests&areaMinDuration=100ms",
            "completion?",
            "completion?name=span.raft.role")
        .map(
            route ->
                "/api/meshspan/%s&start=%d000000000&end=%d000000000".formatted(route, from, to))
        .map(ApiCall::get);
  }

  private Stream<ApiCall> jaeger() {
    String range = "&start=%d000000&end=%d000000".formatted(from, to);
    String lookback = "endTs=%d000&lookback=%d000".formatted(to, to - from);
    String search =
        "?query.serviceName=stock&query.searchDepth=20&query.startTimeMin=%s&query.startTimeMax=%s"
            .formatted(spans.from(), spans.to());
    return Stream.of(
            "services",
            "services/web/operations",
            "operations?service=brave-b",
            "traces?service=web&limit=10&tags=" + encoded("{\"error\":\"true\"}") + range,
            "traces?service=stock&operation=" + encoded("PUT /stock") + range,
            "traces?traceID=" + spans.traceIds().get(0) + "&traceID=" + spans.traceIds().get(1),
            "dependencies?" + lookback,
            "metrics/calls?service=web&step=60000&" + lookback,
            "metrics/errors?service=stock&step=60000&groupByOperation=true&" + lookback,
            "metrics/latencies?service=web&step=60000&quantile=0.95&" + lookback,
            "v3/services",
            "v3/operations?service=web",
            "v3/traces" + search,
            "v3/trace-summaries" + search)
        .map(route -> ApiCall.get("/api/" + route));
  }

  private Stream<ApiCall> jaegerGrpc() {
    Timestamp start = Timestamp.newBuilder().setSeconds(from).build();
    Timestamp end = Timestamp.newBuilder().setSeconds(to).build();
    TraceQueryParameters query =
        TraceQueryParameters.newBuilder()
            .setServiceName("mailer")
            .setStartTimeMin(start)
            .setStartTimeMax(end)
            .setSearchDepth(20)
            .build();
    return Stream.of(
        ApiCall.grpc(JAEGER + "GetServices", GetServicesRequest.getDefaultInstance()),
        ApiCall.grpc(
            JAEGER + "GetOperations", GetOperationsRequest.newBuilder().setService("web").build()),
        ApiCall.grpc(JAEGER + "FindTraces", FindTracesRequest.newBuilder().setQuery(query).build()),
        ApiCall.grpc(
            JAEGER + "FindTraceSummaries",
            FindTraceSummariesRequest.newBuilder().setQuery(query).build()),
        ApiCall.grpc(
            JAEGER + "GetDependencies",
            GetDependenciesRequest.newBuilder().setStartTime(start).setEndTime(end).build()));
  }

  private Stream<ApiCall> tempo() {
    return Stream.of(
            "search?q=" + encoded(ERRORS),
            "search?tags=" + encoded("service.name=mailer"),
            "metrics/query_range?step=60&q=" + encoded(RATE),
            "metrics/query_range?step=45&q="
                + encoded(
                    "{ span.raft.term > 2 } | quantile_over_time(duration, 0.9) by (span.raft.term)"
                        + NO_EXEMPLARS),
            "metrics/query?q=" + encoded("{} | count_over_time() by (name)"),
            "search/tags?",
            "v2/search/tags?q=" + encoded(ERRORS),
            "search/tag/raft.role/values?",
            "v2/search/tag/resource.service.name/values?",
            "v2/traces/" + spans.traceIds().get(0) + "?")
        .map(route -> ApiCall.get("/api/%s&start=%d&end=%d".formatted(route, from, to)).toTempo());
  }

  private Stream<ApiCall> tempoGrpc() {
    SearchTagsRequest names =
        SearchTagsRequest.newBuilder().setStart((int) from).setEnd((int) to).build();
    SearchTagValuesRequest values =
        SearchTagValuesRequest.newBuilder()
            .setTagName("name")
            .setStart((int) from)
            .setEnd((int) to)
            .build();
    long start = TimeUnit.SECONDS.toNanos(from);
    long end = TimeUnit.SECONDS.toNanos(to);
    return Stream.of(
            ApiCall.grpc(
                TEMPO + "Search",
                SearchRequest.newBuilder()
                    .setQuery(ERRORS)
                    .setStart((int) from)
                    .setEnd((int) to)
                    .build()),
            ApiCall.grpc(TEMPO + "SearchTags", names),
            ApiCall.grpc(TEMPO + "SearchTagsV2", names),
            ApiCall.grpc(TEMPO + "SearchTagValues", values),
            ApiCall.grpc(TEMPO + "SearchTagValuesV2", values),
            ApiCall.grpc(
                TEMPO + "MetricsQueryRange",
                QueryRangeRequest.newBuilder()
                    .setQuery(RATE)
                    .setStart(start)
                    .setEnd(end)
                    .setStep(TimeUnit.MINUTES.toNanos(1))
                    .build()),
            ApiCall.grpc(
                TEMPO + "MetricsQueryInstant",
                QueryInstantRequest.newBuilder()
                    .setQuery(RATE)
                    .setStart(start)
                    .setEnd(end)
                    .build()))
        .map(ApiCall::toTempo);
  }

  private Stream<ApiCall> tools() {
    String range = "'start':'%s','end':'%s'".formatted(spans.from(), spans.to());
    return Stream.of(
        ApiCall.tool("findings", "'replay':true," + range),
        ApiCall.tool("changes", range),
        ApiCall.tool("diagram", range),
        ApiCall.tool("nodes", range),
        ApiCall.tool("replication", range),
        ApiCall.tool("consumers", range),
        ApiCall.tool("service_map", range),
        ApiCall.tool("service", "'name':'stock'," + range),
        ApiCall.tool("flame_graph", "'service':'stock'," + range),
        ApiCall.tool("search", "'query':'" + ERRORS + "'," + range),
        ApiCall.tool("metrics", "'query':'{} | rate() by (kind)'," + range),
        ApiCall.tool("attribute_names", range),
        ApiCall.tool("attribute_values", "'name':'span.raft.role'," + range));
  }
}
