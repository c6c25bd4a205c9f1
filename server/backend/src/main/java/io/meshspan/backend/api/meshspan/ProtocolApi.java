package io.meshspan.backend.api.meshspan;

import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.http.PlainText;
import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers;
import io.meshspan.query.protocols.Completion;
import io.meshspan.query.protocols.Meshes;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.protocols.Rates;
import io.meshspan.query.protocols.SpanSearch;
import io.meshspan.query.protocols.SpanSums;
import io.meshspan.query.protocols.SumsQuery;
import io.meshspan.query.replication.BrokerRoles;
import io.meshspan.query.replication.Replication;
import io.meshspan.query.ring.Rings;
import io.meshspan.query.topics.Topics;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The public routes behind the overview and the views of protocols; see docs/reference/api.md. */
final class ProtocolApi {
  private static final int MAX_ATTRIBUTES = 8;
  private static final int MAX_FOUND_SPANS = 1_000;
  private static final int DEFAULT_GROUPS = 1_000;
  private static final String NO_FILTER =
      "a filter is one { } that compares name, kind, status, duration, span.KEY or resource.KEY"
          + " with values, such as { resource.service.namespace = \"eu\" }";

  private final QueryService queries;
  private final Function<ApiRequest, TimeRange> ranges;

  ProtocolApi(QueryService queries, Function<ApiRequest, TimeRange> ranges) {
    this.queries = queries;
    this.ranges = ranges;
  }

  void mount(ServerBuilder server) {
    Map.<String, Endpoint.Handler>of(
            "sums",
            this::sums,
            "rates",
            this::rates,
            "nodes",
            this::nodes,
            "replication",
            this::replication,
            "rings",
            this::rings,
            "consumers",
            this::consumers,
            "meshes",
            this::meshes,
            "spans",
            this::spans,
            "topics",
            this::topics,
            "completion",
            this::completion)
        .forEach(
            (path, handler) ->
                server.service("/api/meshspan/" + path, Endpoint.get(PlainText::of, handler)));
  }

  private QueryService queriesOf(ApiRequest request) {
    return MeshParameter.queriesOf(request, queries);
  }

  private ResponseBody sums(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    SumsQuery query =
        new SumsQuery(
            ranges.apply(request),
            Set.copyOf(parameters.all("name")),
            filter(parameters),
            attributes(parameters, "by"),
            attributes(parameters, "value"),
            number(parameters, "steps", 1, SumsQuery.MAX_STEPS),
            number(parameters, "spans", SumsQuery.MAX_SPANS, SumsQuery.MAX_SPANS));
    return MeshspanResponse.of(
        request, json -> ProtocolJson.write(SpanSums.of(queriesOf(request), query), query, json));
  }

  private static List<String> attributes(QueryParameters parameters, String name) {
    List<String> keys = parameters.all(name).stream().distinct().toList();
    if (keys.size() > MAX_ATTRIBUTES) {
      throw new InvalidParameterException(
          "param '"
              + name
              + "' is given "
              + keys.size()
              + " times; at most "
              + MAX_ATTRIBUTES
              + " are allowed");
    }
    return keys;
  }

  private static int number(QueryParameters parameters, String name, int defaultValue, int max) {
    long number = parameters.integer(name).orElse(defaultValue);
    if (number < 1 || number > max) {
      throw new InvalidParameterException(
          "param '" + name + "' must be 1 to " + max + ", not " + number);
    }
    return (int) number;
  }

  private ResponseBody rates(ApiRequest request) {
    String by = request.parameters().text("by").orElse("family");
    if (!List.of("family", "service").contains(by)) {
      throw new InvalidParameterException("param 'by' must be family or service, not " + by);
    }
    TimeRange range = ranges.apply(request);
    Rates rates =
        Rates.of(
            queriesOf(request),
            range,
            Rates.By.valueOf(by.toUpperCase(Locale.ROOT)),
            request.parameters().text("family"));
    return MeshspanResponse.of(request, json -> ProtocolJson.write(rates, range, json));
  }

  private ResponseBody nodes(ApiRequest request) {
    NodeRoles.Result nodes = BrokerRoles.nodes(queriesOf(request), ranges.apply(request));
    return MeshspanResponse.of(request, json -> ProtocolJson.write(nodes, json));
  }

  private ResponseBody replication(ApiRequest request) {
    TimeRange range = ranges.apply(request);
    String topic = request.parameters().text("topic").orElse("").strip();
    Replication found = Replication.of(queriesOf(request), range, topic);
    return MeshspanResponse.of(request, json -> ReplicationJson.write(found, range, json));
  }

  private ResponseBody rings(ApiRequest request) {
    TimeRange range = ranges.apply(request);
    Rings found = Rings.of(queriesOf(request), range, request.parameters().text("node").orElse(""));
    return MeshspanResponse.of(request, json -> RingsJson.write(found, range, json));
  }

  private ResponseBody consumers(ApiRequest request) {
    TimeRange range = ranges.apply(request);
    QueryParameters parameters = request.parameters();
    int limit = number(parameters, "limit", DEFAULT_GROUPS, ConsumerCluster.MAX_GROUPS);
    Consumers found =
        Consumers.of(
            queriesOf(request),
            range,
            parameters.text("group").orElse(""),
            parameters.text("filter").orElse("").strip());
    return MeshspanResponse.of(request, json -> ConsumersJson.write(found, range, limit, json));
  }

  private ResponseBody meshes(ApiRequest request) {
    Meshes meshes = Meshes.of(queries.askedBy(request), ranges.apply(request));
    return MeshspanResponse.of(request, json -> ProtocolJson.write(meshes, json));
  }

  private ResponseBody topics(ApiRequest request) {
    TimeRange range = ranges.apply(request);
    Topics found = Topics.of(queriesOf(request), range);
    return MeshspanResponse.of(request, json -> TopicsJson.write(found, range, json));
  }

  private ResponseBody spans(ApiRequest request) {
    TraceQl query = QueryParameters.traceQl(request.parameters().required("q"));
    SpanPredicate filter = filter(request.parameters());
    int limit = number(request.parameters(), "limit", 100, MAX_FOUND_SPANS);
    return MeshspanResponse.of(
        request,
        json -> {
          QueryService scoped = queriesOf(request);
          SpanSearch found = SpanSearch.of(scoped, query, filter, ranges.apply(request), limit);
          ProtocolJson.write(found, NodeNames.of(scoped, found.spans()), json);
        });
  }

  private static SpanPredicate filter(QueryParameters parameters) {
    return parameters
        .text("filter")
        .map(QueryParameters::traceQl)
        .map(
            query ->
                query.exactPredicate().orElseThrow(() -> new InvalidParameterException(NO_FILTER)))
        .orElse(SpanPredicate.anything());
  }

  private ResponseBody completion(ApiRequest request) {
    Optional<String> name = request.parameters().text("name");
    TimeRange range = ranges.apply(request);
    try {
      List<String> found =
          name.isPresent()
              ? Completion.values(queriesOf(request), range, name.get())
              : Completion.names(queries.askedBy(request), range, "");
      return MeshspanResponse.of(
          request,
          json -> {
            json.writeStartObject();
            ProtocolJson.writeTexts("completions", found, json);
            json.writeEndObject();
          });
    } catch (TraceQlException e) {
      throw new InvalidParameterException(
          "param 'name' is neither an attribute nor an intrinsic: " + e.getMessage());
    }
  }
}
