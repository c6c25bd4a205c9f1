package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.Collection;
import java.util.List;

/** An attribute key and its place: span, resource, scope, event or link. */
public record AttributeKey(Place place, String key) {
  public AttributeKey {
    requireNonNull(place, "place");
    requireNonNull(key, "key");
  }

  /** Adds the keys of a span, its resource, scope, events and links. */
  public static void addAllOf(Span span, Collection<? super AttributeKey> to) {
    addAll(Place.SPAN, span.attributes(), to);
    addAll(Place.RESOURCE, span.resource().attributes(), to);
    addAll(Place.SCOPE, span.scope().attributes(), to);
    span.events().forEach(event -> addAll(Place.EVENT, event.attributes(), to));
    span.links().forEach(link -> addAll(Place.LINK, link.attributes(), to));
  }

  public static void addAll(
      Place place, List<Attribute> attributes, Collection<? super AttributeKey> to) {
    for (Attribute attribute : attributes) {
      to.add(new AttributeKey(place, attribute.key()));
    }
  }
}
