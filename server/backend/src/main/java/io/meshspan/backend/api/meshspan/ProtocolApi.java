package io.meshspan.backend.api.meshspan;

import static java.util.Map.entry;

import io.meshspan.backend.api.meshspan.ViewRequest.View;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers;
import io.meshspan.query.partitions.TopicStates;
import io.meshspan.query.protocols.Completion;
import io.meshspan.query.protocols.Groups;
import io.meshspan.query.protocols.Meshes;
import io.meshspan.query.protocols.Rates;
import io.meshspan.query.protocols.SpanSearch;
import io.meshspan.query.protocols.SpanSums;
import io.meshspan.query.protocols.SumsQuery;
import io.meshspan.query.replication.BrokerRoles;
import io.meshspan.query.replication.Replication;
import io.meshspan.query.ring.Rings;
import io.meshspan.query.runtime.NodeDetails;
import io.meshspan.query.state.Certificate;
import io.meshspan.query.state.ChainTip;
import io.meshspan.query.state.InvalidProof;
import io.meshspan.query.state.LinkState;
import io.meshspan.query.state.LoopPeriod;
import io.meshspan.query.state.Proposal;
import io.meshspan.query.state.Reports;
import io.meshspan.query.state.TrainingRound;
import io.meshspan.query.topics.Topics;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** The public routes behind the overview and the views of protocols; see docs/reference/api.md. */
final class ProtocolApi {
  private static final int MAX_ATTRIBUTES = 8;
  private static final int MAX_FOUND_SPANS = 1_000;
  private static final int DEFAULT_GROUPS = 1_000;
  private static final String NO_FILTER =
      "a filter is one { } that compares name, kind, status, duration, span.KEY or resource.KEY"
          + " with values, such as { resource.service.namespace = \"eu\" }";

  private static final Map<String, BiFunction<QueryService, TimeRange, Reports.State<?>>> STATES =
      Map.of(
          "links",
          LinkState::of,
          "certificates",
          Certificate::of,
          "proposals",
          Proposal::of,
          "chain-tips",
          ChainTip::of,
          "invalid-proofs",
          InvalidProof::of,
          "rounds",
          TrainingRound::of,
          "loops",
          LoopPeriod::of);

  static final Map<String, View> VIEWS =
      Map.ofEntries(
          entry("sums", ProtocolApi::sums),
          entry("rates", ProtocolApi::rates),
          entry("node", ProtocolApi::node),
          entry("nodes", request -> BrokerRoles.nodes(request.queries(), request.range())),
          entry("replication", ProtocolApi::replication),
          entry("groups", ProtocolApi::groups),
          entry("rings", ProtocolApi::rings),
          entry("consumers", ProtocolApi::consumers),
          entry("meshes", request -> Meshes.of(request.allMeshes(), request.range())),
          entry("spans", ProtocolApi::spans),
          entry("state", ProtocolApi::state),
          entry("topic", ProtocolApi::topic),
          entry("topics", request -> Topics.of(request.queries(), request.range())),
          entry("completion", ProtocolApi::completion));

  private ProtocolApi() {}

  private static SpanSums sums(ViewRequest request) {
    QueryParameters parameters = request.parameters();
    SumsQuery query =
        new SumsQuery(
            request.range(),
            Set.copyOf(parameters.all("name")),
            filter(parameters),
            attributes(parameters, "by"),
            attributes(parameters, "value"),
            parameters.number("steps", 1, 1, SumsQuery.MAX_STEPS),
            parameters.number("spans", SumsQuery.MAX_SPANS, 1, SumsQuery.MAX_SPANS),
            parameters.duration("lookback", 0));
    return SpanSums.of(request.queries(), query);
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

  private static Reports.State<?> state(ViewRequest request) {
    request.parameters().required("of");
    String of =
        request.parameters().choice("of", STATES.keySet().stream().sorted().toArray(String[]::new));
    return STATES.get(of).apply(request.queries(), request.range());
  }

  private static Rates rates(ViewRequest request) {
    String by = request.parameters().choice("by", "family", "service");
    return Rates.of(
        request.queries(),
        request.range(),
        Rates.By.valueOf(by.toUpperCase(Locale.ROOT)),
        request.parameters().text("family"));
  }

  private static NodeDetails node(ViewRequest request) {
    String name = request.parameters().required("name").strip();
    return NodeDetails.of(request.queries(), request.range(), name);
  }

  private static Replication replication(ViewRequest request) {
    String topic = request.stripped("topic");
    return Replication.of(request.queries(), request.range(), topic);
  }

  private static Groups groups(ViewRequest request) {
    QueryParameters parameters = request.parameters();
    return Groups.of(
        request.queries(),
        request.range(),
        parameters.choice("family", "raft", "mesh").equals("mesh"),
        parameters.text("filter").map(any -> filter(parameters)),
        request.now().toEpochMilli() * 1_000_000);
  }

  private static Rings rings(ViewRequest request) {
    return Rings.of(
        request.queries(), request.range(), request.parameters().text("node").orElse(""));
  }

  private static Consumers consumers(ViewRequest request) {
    QueryParameters parameters = request.parameters();
    int limit = parameters.number("limit", DEFAULT_GROUPS, 1, ConsumerCluster.MAX_GROUPS);
    return Consumers.of(
        request.queries(),
        request.range(),
        parameters.text("group").orElse(""),
        request.stripped("filter"),
        limit);
  }

  private static TopicStates topic(ViewRequest request) {
    String name = request.stripped("name");
    String filter = request.stripped("filter");
    return name.isEmpty()
        ? TopicStates.matching(request.queries(), request.range(), filter)
        : TopicStates.named(request.queries(), request.range(), name);
  }

  private static FoundSpans spans(ViewRequest request) throws IOException {
    TraceQl query = QueryParameters.traceQl(request.parameters().required("q"));
    SpanPredicate filter = filter(request.parameters());
    int limit = request.parameters().number("limit", 100, 1, MAX_FOUND_SPANS);
    QueryService scoped = request.queries();
    return FoundSpans.of(SpanSearch.of(scoped, query, filter, request.range(), limit), scoped);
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

  private static Map<String, List<String>> completion(ViewRequest request) {
    Optional<String> name = request.parameters().text("name");
    try {
      List<String> found =
          name.isPresent()
              ? Completion.values(request.queries(), request.range(), name.get())
              : Completion.names(request.allMeshes(), request.range(), "");
      return Map.of("completions", found);
    } catch (TraceQlException e) {
      throw new InvalidParameterException(
          "param 'name' is neither an attribute nor an intrinsic: " + e.getMessage());
    }
  }
}
