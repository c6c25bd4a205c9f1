package io.meshspan.backend.api.jaeger.v3;

import io.meshspan.backend.api.jaeger.filter.FilterCompiler;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.proto.jaeger.expression.Call;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.query.search.TraceLimit;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.TraceQuery;
import java.io.IOException;
import java.util.Optional;

/** A search over HTTP or gRPC. */
record V3Search(TraceQuery query, SpanFilter filter) {
  static V3Search of(TraceQuery query, Optional<Call> filter) {
    if (filter.isPresent() && !query.equals(TraceQuery.newest(query.limit(), query.range()))) {
      throw new InvalidParameterException(
          "a filter cannot be combined with service, operation, attributes or durations: move them into the filter");
    }
    return new V3Search(query, filter.map(FilterCompiler::compile).orElse(SpanFilter.NONE));
  }

  Completeness run(QueryService queries, TraceReader reader) throws IOException {
    return queries.search(query, filter, TraceLimit.newest(query.limit()), reader);
  }
}
