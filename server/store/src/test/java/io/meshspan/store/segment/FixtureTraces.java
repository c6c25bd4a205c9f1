package io.meshspan.store.segment;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The traces in the segment fixtures under {@code resources}. Must never change. */
final class FixtureTraces {
  private static final int TRACES = 40;

  private FixtureTraces() {}

  static List<List<Span>> inOrder() {
    List<List<Span>> all = new ArrayList<>();
    for (int trace = 0; trace < TRACES; trace++) {
      all.add(List.of(span(trace, 0), span(trace, 1), span(trace, 2)));
    }
    return all;
  }

  private static Span span(int trace, int row) {
    long start = 1_000_000L * (trace + 1) + 1_000L * row;
    SpanBuilder builder =
        Span.builder(id(trace), id(trace, row), "raft.commit")
            .times(start, start + 500)
            .attributes(
                List.of(
                    Attribute.of("thread.id", 31L + (trace + row) % 4),
                    Attribute.of("thread.name", "worker-" + (trace + row) % 4),
                    Attribute.of("raft.log.index", 100L * trace + row)))
            .resource(Resource.ofService("node-" + row));
    if (row > 0) {
      builder.parent(Optional.of(id(trace, row - 1)));
    }
    if (row == 1) {
      builder.events(List.of(new Event("vote", start + 7, List.of(), 0)));
    }
    if (row == 2 && trace > 0) {
      // Links to an earlier trace, to its own trace, and to an unknown trace.
      builder.links(
          List.of(
              Link.to(id(trace - 1), id(trace - 1, 1)),
              Link.to(id(trace), id(trace, 0)),
              Link.to(id(TRACES), id(TRACES, 0))));
    }
    return builder.build();
  }

  private static TraceId id(int trace) {
    return new TraceId(trace % 3, 0x9E3779B97F4A7C15L * (trace + 1));
  }

  private static SpanId id(int trace, int row) {
    return new SpanId(0xC2B2AE3D27D4EB4FL * (4 * trace + row + 1));
  }
}
