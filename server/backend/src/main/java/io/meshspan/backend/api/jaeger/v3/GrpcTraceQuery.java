package io.meshspan.backend.api.jaeger.v3;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JaegerTagRules;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.proto.jaeger.TraceQueryParameters;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceQuery;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Converts the search conditions of a gRPC request. */
final class GrpcTraceQuery {
  private static final int DEFAULT_LIMIT = 100;

  private GrpcTraceQuery() {}

  static V3Search search(TraceQueryParameters parameters) {
    return V3Search.of(
        query(parameters),
        parameters.hasFilter() ? Optional.of(parameters.getFilter()) : Optional.empty());
  }

  private static TraceQuery query(TraceQueryParameters parameters) {
    if (!parameters.hasStartTimeMin() || !parameters.hasStartTimeMax()) {
      throw new InvalidParameterException("start_time_min and start_time_max are required");
    }

    long min = nanos("duration_min", parameters.getDurationMin());
    long given = nanos("duration_max", parameters.getDurationMax());
    long max = given == 0 ? Long.MAX_VALUE : given; // Jaeger's Go client sends zero for no limit
    if (min < 0) {
      throw new InvalidParameterException("duration_min must not be negative");
    }
    if (max < min) {
      throw new InvalidParameterException("duration_max is below duration_min");
    }
    return new TraceQuery(
        Optional.of(parameters.getServiceName()).filter(name -> !name.isEmpty()),
        Optional.of(parameters.getOperationName()).filter(name -> !name.isEmpty()),
        JaegerTagRules.predicate(parameters.getAttributesMap()),
        min,
        max,
        range(parameters.getStartTimeMin(), parameters.getStartTimeMax()),
        limit(parameters.getSearchDepth()));
  }

  private static int limit(int depth) {
    if (depth < 0) {
      throw new InvalidParameterException("search_depth must be at least 1, not " + depth);
    }
    return depth == 0 ? DEFAULT_LIMIT : Math.min(depth, QueryParameters.MAX_TRACES);
  }

  static TimeRange range(Timestamp from, Timestamp to) {
    long start = Math.max(0, nanos("the start", from.getSeconds(), from.getNanos()));
    long end = Math.max(0, nanos("the end", to.getSeconds(), to.getNanos()));
    if (end < start) {
      throw new InvalidParameterException("the end is before the start");
    }
    return new TimeRange(start, end);
  }

  private static long nanos(String name, Duration duration) {
    return nanos(name, duration.getSeconds(), duration.getNanos());
  }

  private static long nanos(String name, long seconds, int rest) {
    try {
      return Math.addExact(Math.multiplyExact(seconds, TimeUnit.SECONDS.toNanos(1)), (long) rest);
    } catch (ArithmeticException e) {
      throw new InvalidParameterException(name + " is out of range: it is more than 292 years");
    }
  }
}
