package io.meshspan.store.disk;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.ValueBound;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;

/**
 * Lets a search skip the traces of a memtable that lack a string, by their {@link TextSignature}.
 * One writer, many readers.
 */
final class TextIndex {
  private static final int KEY_BITS = 12;

  /**
   * A bit for the hash of each key that signatures do not cover: it occurs in a resource or a
   * scope, or has a value of another type.
   */
  private final AtomicLongArray otherKeys = new AtomicLongArray(1 << (KEY_BITS - 6));

  private Resource lastResource;

  /** Adds a span to the signature of its trace, before it is published. */
  void add(Span span, TextSignature to) {
    add(span.attributes(), to);
    for (Event event : span.events()) {
      add(event.attributes(), to);
    }
    for (Link link : span.links()) {
      add(link.attributes(), to);
    }
    addOthers(span.scope().attributes());
    if (!span.resource().equals(lastResource)) {
      addOthers(span.resource().attributes());
      lastResource = span.resource();
    }
  }

  private void add(List<Attribute> attributes, TextSignature to) {
    for (Attribute attribute : attributes) {
      if (attribute.value() instanceof AttributeValue.StringValue text) {
        to.add(TextSignature.hash(attribute.key(), text.value()));
      } else {
        addOther(attribute.key());
      }
    }
  }

  private void addOthers(List<Attribute> attributes) {
    for (Attribute attribute : attributes) {
      addOther(attribute.key());
    }
  }

  private void addOther(String key) {
    if (!isOther(key)) {
      int bit = bit(key);
      otherKeys.set(bit >>> 6, otherKeys.get(bit >>> 6) | 1L << bit);
    }
  }

  private boolean isOther(String key) {
    int bit = bit(key);
    return (otherKeys.get(bit >>> 6) & 1L << bit) != 0;
  }

  private static int bit(String key) {
    return (key.hashCode() * 0x9E3779B9) >>> (32 - KEY_BITS);
  }

  /** What the signature of each trace with a matching span passes. */
  Predicate<TextSignature> requiredBy(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return allOf(all.of().stream().map(this::requiredBy).toList());
    } else if (test instanceof SpanPredicate.Any any) {
      return anyOf(any.of().stream().map(this::requiredBy).toList());
    } else if (test instanceof SpanPredicate.WithRelative related) {
      return requiredBy(related.self());
    } else if (test instanceof SpanPredicate.OnAttribute attribute
        && attribute.bound() instanceof ValueBound.TextIn in
        && !isOther(attribute.key())) {
      return anyOf(in.texts().stream().map(text -> having(attribute.key(), text)).toList());
    }
    return signature -> true;
  }

  private static Predicate<TextSignature> having(String key, String text) {
    long hash = TextSignature.hash(key, text);
    return signature -> signature.mayContain(hash);
  }

  private static Predicate<TextSignature> allOf(List<Predicate<TextSignature>> parts) {
    return hasOutcome(parts, false).negate();
  }

  private static Predicate<TextSignature> anyOf(List<Predicate<TextSignature>> parts) {
    return hasOutcome(parts, true);
  }

  private static Predicate<TextSignature> hasOutcome(
      List<Predicate<TextSignature>> parts, boolean outcome) {
    return signature -> {
      for (Predicate<TextSignature> part : parts) {
        if (part.test(signature) == outcome) {
          return true;
        }
      }
      return false;
    };
  }
}
