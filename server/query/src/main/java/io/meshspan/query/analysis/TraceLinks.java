package io.meshspan.query.analysis;

import io.meshspan.query.QueryService;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.Aliases;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The links from and to a trace, with {@link Aliases} replaced by the spans that they stand for.
 * Needs one pass over the store's links.
 */
public final class TraceLinks {
  private static final int MAX_ALIASES = 1_000;

  private final List<IncomingLink> incoming = new ArrayList<>();
  private final Map<TraceId, List<IncomingLink>> declarations = new HashMap<>();

  private TraceLinks() {}

  /** Resolves the first 1,000 aliases of a trace. */
  public static TraceLinks of(Trace trace, QueryService queries) {
    Set<TraceId> targets = new HashSet<>(Set.of(trace.id()));
    Map<TraceId, List<SpanId>> declared = new HashMap<>();
    for (Span span : trace.spans()) {
      for (Link link : span.links()) {
        if (Aliases.isAlias(link) && targets.size() <= MAX_ALIASES) {
          targets.add(link.traceId());
          if (link.spanId().equals(Aliases.DECLARATION)) {
            declared.computeIfAbsent(link.traceId(), any -> new ArrayList<>()).add(span.spanId());
          }
        }
      }
    }
    TraceLinks links = new TraceLinks();
    for (IncomingLink link : queries.linksTo(targets)) {
      if (link.targetTrace().equals(trace.id())) {
        links.incoming.add(link);
      } else if (link.target().equals(Aliases.DECLARATION)) {
        links.declarations.computeIfAbsent(link.targetTrace(), any -> new ArrayList<>()).add(link);
      } else if (link.target().equals(Aliases.REFERENCE)) {
        for (SpanId own : declared.getOrDefault(link.targetTrace(), List.of())) {
          links.incoming.add(link.to(trace.id(), own));
        }
      }
    }
    return links;
  }

  /** The links to the trace's spans, direct ones and those to their aliases. */
  public List<IncomingLink> incoming() {
    return incoming;
  }

  /**
   * A span's links to other spans. A reference to an alias is left out if no stored span declares
   * it, as for the write of a client that is not traced.
   */
  public List<Link> from(Span span) {
    if (span.links().isEmpty()) {
      return List.of();
    }
    List<Link> links = new ArrayList<>();
    for (Link link : span.links()) {
      if (!Aliases.isAlias(link)) {
        links.add(link);
      } else if (link.spanId().equals(Aliases.REFERENCE)) {
        for (IncomingLink target : declarations.getOrDefault(link.traceId(), List.of())) {
          links.add(Link.to(target.traceId(), target.spanId()));
        }
      }
    }
    return links;
  }
}
