package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.proto.tempo.SearchTagValuesResponse;
import io.meshspan.proto.tempo.SearchTagValuesV2Response;
import io.meshspan.proto.tempo.SearchTagsResponse;
import io.meshspan.proto.tempo.SearchTagsV2Response;
import io.meshspan.proto.tempo.SearchTagsV2Scope;
import io.meshspan.proto.tempo.TagValue;
import io.meshspan.query.QueryService;
import io.meshspan.query.traceql.TagField;
import io.meshspan.query.traceql.TagValueSearch;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Lists attribute names and values for query editors. Version 1 has names without a scope and
 * values without a type.
 */
final class TagEndpoints {
  private static final int MAX_RESULTS = 1_000;

  /** Intrinsics by their name in version 1. */
  private static final Map<String, String> INTRINSICS_V1 =
      Map.of("name", "name", "root.name", "rootName", "root.service.name", "rootServiceName");

  private static final Map<String, List<String>> FIXED_VALUES_V1 =
      Map.of("status.code", List.of("unset", "ok", "error"), "error", List.of("true"));

  private static final long TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();
  private static final String INTRINSIC = "intrinsic";

  private final QueryService queries;

  TagEndpoints(QueryService queries) {
    this.queries = queries;
  }

  /** The names of all scopes in one list, with intrinsics only if that is the requested scope. */
  SearchTagsResponse namesV1(QueryParameters parameters) {
    Map<String, Collection<String>> names = names(parameters);
    if (parameters.text("scope").filter(INTRINSIC::equals).isEmpty()) {
      names.remove(INTRINSIC);
    }
    Set<String> sorted = new TreeSet<>();
    names.values().forEach(sorted::addAll);
    return SearchTagsResponse.newBuilder().addAllTagNames(sorted).build();
  }

  SearchTagsV2Response namesV2(QueryParameters parameters) {
    SearchTagsV2Response.Builder response = SearchTagsV2Response.newBuilder();
    names(parameters)
        .forEach(
            (scope, names) ->
                response.addScopes(
                    SearchTagsV2Scope.newBuilder().setName(scope).addAllTags(names)));
    return response.build();
  }

  private Map<String, Collection<String>> names(QueryParameters parameters) {
    String scope = parameters.text("scope").filter(text -> !text.equals("none")).orElse("");
    if (!scope.isEmpty() && !TagNames.SCOPES.contains(scope) && !scope.equals(INTRINSIC)) {
      throw new InvalidParameterException(
          "invalid scope: \"" + scope + "\" is none of " + TagNames.SCOPES + " and " + INTRINSIC);
    }
    TagNames names = new TagNames(scope, limit(parameters));
    Optional<TraceQl> query = parameters.text("q").map(TraceQl::parseIncomplete);
    TimeRange range = TempoParameters.range(parameters);
    if (query.isEmpty()) {
      names.addAll(
          queries.keys(range).stream().sorted(Comparator.comparing(AttributeKey::key)).toList());
    } else {
      BooleanSupplier hasTime = timeout();
      queries.scan(
          range,
          query.get().requiredPredicate(),
          trace -> {
            query.get().spans(trace).forEach(names::add);
            return names.isFull() || !hasTime.getAsBoolean() ? Next.STOP : Next.CONTINUE;
          });
    }
    Map<String, Collection<String>> byScope = names.byScope();
    if (scope.isEmpty() || scope.equals(INTRINSIC)) {
      byScope.put(INTRINSIC, TagField.intrinsics());
    }
    return byScope;
  }

  private static BooleanSupplier timeout() {
    long start = System.nanoTime();
    return () -> System.nanoTime() - start < TIMEOUT_NANOS;
  }

  private static int limit(QueryParameters parameters) {
    int limit = TempoParameters.number(parameters, "limit", MAX_RESULTS, 0, Integer.MAX_VALUE);
    return limit == 0 ? MAX_RESULTS : Math.min(limit, MAX_RESULTS);
  }

  SearchTagValuesResponse valuesV1(String tag, QueryParameters parameters) {
    List<String> values = FIXED_VALUES_V1.get(tag);
    if (values == null) {
      values =
          values(INTRINSICS_V1.getOrDefault(tag, "." + tag), parameters).stream()
              .map(TagField.TagValue::text)
              .distinct()
              .toList();
    }
    return SearchTagValuesResponse.newBuilder().addAllTagValues(values).build();
  }

  SearchTagValuesV2Response valuesV2(String tag, QueryParameters parameters) {
    SearchTagValuesV2Response.Builder response = SearchTagValuesV2Response.newBuilder();
    for (TagField.TagValue each : values(tag, parameters)) {
      response.addTagValues(TagValue.newBuilder().setType(each.type()).setValue(each.text()));
    }
    return response.build();
  }

  private Set<TagField.TagValue> values(String tag, QueryParameters parameters) {
    TagField field;
    try {
      field = TagField.parse(tag);
    } catch (TraceQlException e) {
      throw new InvalidParameterException(
          "\"" + tag + "\" is no attribute and no intrinsic: " + e.getMessage());
    }
    int limit = limit(parameters);
    TraceQl query = TraceQl.parseIncomplete(parameters.text("q").orElse("{}"));
    TagValueSearch search =
        new TagValueSearch(field, query, TempoParameters.range(parameters), limit);
    search.run(queries, timeout());
    TreeSet<TagField.TagValue> values =
        new TreeSet<>(
            Comparator.comparing(TagField.TagValue::text).thenComparing(TagField.TagValue::type));
    values.addAll(search.values());
    while (values.size() > limit) {
      values.pollLast();
    }
    return values;
  }
}
