package io.meshspan.query.analysis;

import static io.meshspan.model.names.SpanNames.RAFT_LOG_REPLICATE;
import static io.meshspan.model.names.SpanNames.REPLICATION_APPEND;

import io.meshspan.query.QueryService;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.Aliases;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds to a trace the replications that link to it. A Raft replication carries the entries of many
 * requests, and a partition's follower gets no trace context. So each is recorded as a trace of its
 * own, although another trace waits for it.
 */
public final class LinkedReplications {
  /** On an added span, the id of the trace that it is stored in. */
  private static final String ORIGIN = "meshspan.linked_trace";

  private static final Set<String> NAMES = Set.of(RAFT_LOG_REPLICATE, REPLICATION_APPEND);
  private static final int MAX_SPANS = 64;

  private LinkedReplications() {}

  /** The leader's spans become children of the linked span, and the followers' spans theirs. */
  public static Trace addTo(Trace trace, QueryService queries) throws IOException {
    List<IncomingLink> links =
        TraceLinks.of(trace, queries).incoming().stream()
            .filter(link -> NAMES.contains(link.name()) && !link.traceId().equals(trace.id()))
            .toList();
    if (links.isEmpty() || links.size() > MAX_SPANS) {
      return trace; // with only some followers, the majority would be wrong
    }
    Set<SpanId> own = trace.spans().stream().map(Span::spanId).collect(Collectors.toSet());
    Map<SpanId, Span> added = new LinkedHashMap<>();
    for (IncomingLink link : links) {
      if (own.contains(link.target()) && !own.contains(link.spanId())) {
        queries
            .whileReading(trace)
            .trace(
                link.traceId(),
                other ->
                    other.spans().stream()
                        .filter(span -> span.spanId().equals(link.spanId()))
                        .forEach(span -> added.putIfAbsent(span.spanId(), span)));
      }
    }
    List<Span> spans = new ArrayList<>(trace.spans());
    for (IncomingLink link : links) {
      Span span = added.get(link.spanId());
      if (span != null && own.add(span.spanId())) {
        Optional<SpanId> caller =
            added.values().stream()
                .filter(other -> span.kind() == SpanKind.SERVER && isSender(other, span))
                .map(Span::spanId)
                .findFirst();
        spans.add(moved(span, trace.id(), caller.orElse(link.target())));
      }
    }
    spans.sort(Trace.BY_START);
    return new Trace(trace.id(), spans);
  }

  private static boolean isSender(Span leaderSpan, Span followerSpan) {
    Optional<TraceId> alias = Aliases.declaredBy(leaderSpan);
    return leaderSpan.kind() == SpanKind.CLIENT
        && (followerSpan.parent().equals(Optional.of(leaderSpan.spanId()))
            || followerSpan.links().stream()
                .anyMatch(
                    link ->
                        link.spanId().equals(leaderSpan.spanId())
                            || alias.equals(Optional.of(link.traceId()))));
  }

  private static Span moved(Span span, TraceId into, SpanId parent) {
    return Span.builder(into, span.spanId(), span.name())
        .parent(Optional.of(parent))
        .kind(span.kind())
        .times(span.startEpochNanos(), span.endEpochNanos())
        .status(span.status())
        .attributes(
            Stream.concat(
                    span.attributes().stream(),
                    Stream.of(Attribute.of(ORIGIN, span.traceId().hex())))
                .toList())
        .events(span.events())
        .scope(span.scope())
        .resource(span.resource())
        .build();
  }
}
