package io.meshspan.backend.api.jaeger.filter;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.stream.Stream;

/**
 * The context in which a filter is evaluated: a span, with all of its events and links, or with the
 * one that {@code some} binds.
 */
record Binding(Span span, List<Event> events, List<Link> links) {
  static Binding of(Span span) {
    return new Binding(span, span.events(), span.links());
  }

  /** One binding for each event, or for each link. */
  Stream<Binding> each(Place level) {
    return level == Place.EVENT
        ? events.stream().map(event -> new Binding(span, List.of(event), links))
        : links.stream().map(link -> new Binding(span, events, List.of(link)));
  }

  Stream<Attribute> attributes(Place level) {
    return switch (level) {
      case SPAN -> span.attributes().stream();
      case RESOURCE -> span.resource().attributes().stream();
      case SCOPE -> span.scope().attributes().stream();
      case EVENT -> events.stream().flatMap(event -> event.attributes().stream());
      case LINK -> links.stream().flatMap(link -> link.attributes().stream());
    };
  }
}
