package io.meshspan.backend.query;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.ServiceInstance;
import java.util.List;

/** Calls between processes, most frequent first. */
public record InstanceCalls(List<Edge> sorted, Completeness completeness) {
  public InstanceCalls {
    sorted = List.copyOf(sorted);
    requireNonNull(completeness, "coverage");
  }

  public record Edge(ServiceInstance caller, ServiceInstance callee, long calls) {}
}
