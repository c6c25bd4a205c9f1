package io.meshspan.backend.diagram;

import io.meshspan.diagram.DiagramSpan;
import io.meshspan.log.text.Secrets;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts stored spans for a diagram, with the nodes' usual names and without secrets. */
final class DiagramSpans {
  private final NodeNames names;
  private final Map<Attribute, String> texts = new HashMap<>();

  private final Map<String, String> maskedNames = new HashMap<>();

  private DiagramSpans(NodeNames names) {
    this.names = names;
  }

  static List<DiagramSpan> of(QueryService queries, Collection<Span> spans) {
    return spans.stream().map(new DiagramSpans(NodeNames.of(queries, spans))::convert).toList();
  }

  static DiagramSpan.Id idOf(Span span) {
    return idOf(span.traceId(), span.spanId());
  }

  private static DiagramSpan.Id idOf(TraceId trace, SpanId span) {
    return new DiagramSpan.Id(trace.hex(), span.hex());
  }

  private DiagramSpan convert(Span span) {
    Map<String, String> attributes = textsOf(span.attributes());
    for (String key : DiagramSpan.NODE_KEYS) {
      span.resource().text(key).ifPresent(id -> attributes.putIfAbsent(key, id));
    }
    return new DiagramSpan(
        idOf(span),
        span.parent()
            .map(it -> idOf(span.traceId(), it))
            .or(() -> span.links().stream().findFirst().map(it -> idOf(it.traceId(), it.spanId()))),
        masked(span.name()),
        DiagramSpan.Kind.of(span.kind().name()),
        masked(names.apply(span)),
        DiagramSpan.PROCESS_KEYS.stream()
            .map(it -> span.resource().text(it).orElse(""))
            .collect(Collectors.joining(" "))
            .strip(),
        span.startEpochNanos(),
        span.endEpochNanos(),
        attributes,
        Optional.of(span).filter(Span::failed).map(it -> Secrets.mask(it.status().message())),
        span.events().stream()
            .map(it -> new DiagramSpan.Event(it.name(), it.epochNanos(), textsOf(it.attributes())))
            .toList());
  }

  private String masked(String name) {
    return maskedNames.computeIfAbsent(name, Secrets::mask);
  }

  private Map<String, String> textsOf(List<Attribute> attributes) {
    Map<String, String> all = new HashMap<>();
    for (Attribute each : attributes) {
      all.put(
          each.key(), texts.computeIfAbsent(each, it -> Secrets.mask(it.key(), it.value().text())));
    }
    return all;
  }
}
