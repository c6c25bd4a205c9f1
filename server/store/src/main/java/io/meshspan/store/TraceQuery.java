package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.ServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A search for traces with a span that meets all conditions.
 *
 * @param service a service or one of its instances, see {@link ServiceInstance#isCalled}
 * @param condition further conditions on the span
 * @param minDurationNanos inclusive
 * @param maxDurationNanos inclusive
 * @param range the range in which the span starts
 * @param limit the maximum number of traces, above zero
 */
public record TraceQuery(
    Optional<String> service,
    Optional<String> operation,
    SpanPredicate condition,
    long minDurationNanos,
    long maxDurationNanos,
    TimeRange range,
    int limit) {
  public TraceQuery {
    requireNonNull(service, "service");
    requireNonNull(operation, "operation");
    requireNonNull(condition, "condition");
    requireNonNull(range, "range");
    if (limit < 1) {
      throw new IllegalArgumentException("the limit of a search must be above zero, not " + limit);
    }
  }

  /** The newest traces in a range. */
  public static TraceQuery newest(int limit, TimeRange range) {
    return new TraceQuery(
        Optional.empty(),
        Optional.empty(),
        SpanPredicate.anything(),
        0,
        Long.MAX_VALUE,
        range,
        limit);
  }

  public TraceQuery ofService(String name) {
    return new TraceQuery(
        Optional.of(name), operation, condition, minDurationNanos, maxDurationNanos, range, limit);
  }

  public TraceQuery named(String name) {
    return new TraceQuery(
        service, Optional.of(name), condition, minDurationNanos, maxDurationNanos, range, limit);
  }

  public TraceQuery having(SpanPredicate more) {
    return new TraceQuery(
        service, operation, condition.and(more), minDurationNanos, maxDurationNanos, range, limit);
  }

  public TraceQuery withDuration(long minNanos, long maxNanos) {
    return new TraceQuery(service, operation, condition, minNanos, maxNanos, range, limit);
  }

  /** All conditions except the range. */
  public SpanPredicate predicate() {
    List<SpanPredicate> all = new ArrayList<>();
    service.ifPresent(
        name ->
            all.add(
                new SpanPredicate.OnResource(
                    resource -> ServiceInstance.isCalled(name, resource))));
    operation.ifPresent(name -> all.add(new SpanPredicate.OnName(name::equals)));
    if (minDurationNanos > 0 || maxDurationNanos < Long.MAX_VALUE) {
      all.add(SpanPredicate.OnDuration.between(minDurationNanos, maxDurationNanos));
    }
    all.add(condition);
    return new SpanPredicate.All(all);
  }
}
