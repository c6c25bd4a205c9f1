package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds traces. Times are milliseconds from the start of {@link #MINUTE}. A sender is a service's
 * name, optionally followed by attributes of its resource: {@code stock,service.version=2}.
 */
final class TestTraces {
  static final long MILLI = 1_000_000;
  static final long START = 1_800_000_000_000L * MILLI;
  static final TimeRange MINUTE = new TimeRange(START, START + 60_000 * MILLI);

  private final List<Draft> drafts = new ArrayList<>();
  private final Map<String, Resource> resources = new HashMap<>();

  /** A span that can still be changed. */
  final class Draft {
    final TraceId trace;
    final SpanId id;
    final SpanBuilder span;

    private Draft(TraceId trace, SpanId id, String sender, SpanKind kind, String name) {
      this.trace = trace;
      this.id = id;
      Resource resource =
          resources.computeIfAbsent(
              sender, any -> new Resource(attributes(("service.name=" + sender).split(",", -1))));
      this.span = Span.builder(trace, id, name).kind(kind).resource(resource);
      drafts.add(this);
    }

    private Draft during(long from, long to) {
      span.times(START + from * MILLI, START + to * MILLI);
      return this;
    }

    Draft child(String sender, SpanKind kind, String name, long from, long to) {
      return new Draft(trace, nextId(), sender, kind, name).during(from, to).below(id);
    }

    /** The server's half of a span, as Zipkin's clients send it. */
    Draft sharing(String sender, String name, long from, long to) {
      Draft server = new Draft(trace, id, sender, SpanKind.SERVER, name).during(from, to);
      server.span.parent(span.build().parent());
      return server;
    }

    Draft below(SpanId parent) {
      span.parent(Optional.of(parent));
      return this;
    }

    Draft with(String... keysAndValues) {
      span.attributes(attributes(keysAndValues));
      return this;
    }

    Draft failed() {
      span.status(new Status(Status.Code.ERROR, ""));
      return this;
    }

    Draft linkedTo(Draft other) {
      span.links(List.of(Link.to(other.trace, other.id)));
      return this;
    }
  }

  private SpanId nextId() {
    return new SpanId(drafts.size() + 1);
  }

  private static List<Attribute> attributes(String... pairs) {
    return Arrays.stream(pairs)
        .map(pair -> pair.split("=", 2))
        .map(pair -> Attribute.of(pair[0], pair[1]))
        .toList();
  }

  Draft root(String sender, SpanKind kind, String name, long from, long to) {
    return new Draft(new TraceId(1, drafts.size()), nextId(), sender, kind, name).during(from, to);
  }

  Draft request(String sender, String name, long from, long to) {
    return root(sender, SpanKind.SERVER, name, from, to);
  }

  List<Span> spans() {
    return drafts.stream().map(each -> each.span.build()).toList();
  }

  /** Queries on a store in memory. */
  QueryService queries() {
    SpanStore store = new MemoryStore(new StoreLimits(1_000_000, 1_000_000, Long.MAX_VALUE));
    store.append(spans());
    return QueryService.of(store);
  }
}
