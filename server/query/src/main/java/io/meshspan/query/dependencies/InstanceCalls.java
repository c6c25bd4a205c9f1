package io.meshspan.query.dependencies;

import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Calls between processes, most frequent first. */
public record InstanceCalls<P>(List<Edge<P>> calls, boolean isPartial) {
  /** Each end is a service on a node, represented by one of its processes. */
  public record Edge<P>(P caller, P callee, long callCount) {}

  /** Counts calls within the time limit. */
  public static InstanceCalls<Resource> of(QueryService queries, TimeRange range) {
    InstanceCallCounter count = new InstanceCallCounter(queries.deadline(1), queries.nodes());
    queries.readCalls(range, count);
    return count.result(queries.mesh());
  }

  public List<P> processes() {
    return calls.stream().flatMap(edge -> Stream.of(edge.caller, edge.callee)).toList();
  }

  public <N> InstanceCalls<N> map(Function<P, N> name) {
    return new InstanceCalls<>(
        calls.stream()
            .map(
                each ->
                    new Edge<>(name.apply(each.caller), name.apply(each.callee), each.callCount))
            .toList(),
        isPartial);
  }
}
