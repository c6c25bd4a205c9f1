package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.demo.load.mesh.Histogram;

/** Latencies and sizes of the responses to a query. Not thread-safe. */
final class QueryTimings {
  private final Histogram times = new Histogram();
  private long characters;

  void add(long nanos, int length) {
    times.record(nanos);
    characters += length;
  }

  Histogram times() {
    return times;
  }

  /** Average length, which reveals queries that are fast because they find nothing. */
  long meanLength() {
    return times.count() == 0 ? 0 : characters / times.count();
  }

  ObjectNode json() {
    return new ObjectMapper()
        .createObjectNode()
        .put("count", times.count())
        .put("p50Nanos", times.at(0.5))
        .put("p99Nanos", times.at(0.99))
        .put("maxNanos", times.max())
        .put("meanLength", meanLength());
  }
}
