package io.meshspan.query;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.Resource;
import java.util.List;

/** Calls between processes, most frequent first. */
public record InstanceCalls(List<Edge> sorted, Completeness completeness) {
  public InstanceCalls {
    sorted = List.copyOf(sorted);
    requireNonNull(completeness, "coverage");
  }

  /** Each end is a service on a node, represented by the resource of one of its processes. */
  public record Edge(Resource caller, Resource callee, long calls) {}
}
