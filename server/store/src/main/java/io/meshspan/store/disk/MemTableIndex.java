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
 * Lets a search skip the traces of a memtable that lack an attribute value, by their {@link
 * TraceBloomFilter}. One writer, many readers.
 */
final class MemTableIndex {
  private static final int KEY_BITS = 12;

  /**
   * A hashed bit set of the keys that the Bloom filters do not cover: keys of resources and scopes,
   * and keys with values that are not strings.
   */
  private final AtomicLongArray unindexedKeys = new AtomicLongArray(1 << (KEY_BITS - 6));

  private Resource lastResource;

  /** Adds a span to its trace's Bloom filter. Must be called before the span is published. */
  void add(Span span, TraceBloomFilter to) {
    add(span.attributes(), to);
    for (Event event : span.events()) {
      add(event.attributes(), to);
    }
    for (Link link : span.links()) {
      add(link.attributes(), to);
    }
    markAllUnindexed(span.scope().attributes());
    if (!span.resource().equals(lastResource)) {
      markAllUnindexed(span.resource().attributes());
      lastResource = span.resource();
    }
  }

  private void add(List<Attribute> attributes, TraceBloomFilter to) {
    for (Attribute attribute : attributes) {
      if (attribute.value() instanceof AttributeValue.StringValue text) {
        to.add(TraceBloomFilter.hash(attribute.key(), text.value()));
      } else {
        markUnindexed(attribute.key());
      }
    }
  }

  private void markAllUnindexed(List<Attribute> attributes) {
    for (Attribute attribute : attributes) {
      markUnindexed(attribute.key());
    }
  }

  private void markUnindexed(String key) {
    if (!isUnindexed(key)) {
      int bit = bit(key);
      unindexedKeys.set(bit >>> 6, unindexedKeys.get(bit >>> 6) | 1L << bit);
    }
  }

  private boolean isUnindexed(String key) {
    int bit = bit(key);
    return (unindexedKeys.get(bit >>> 6) & 1L << bit) != 0;
  }

  private static int bit(String key) {
    return (key.hashCode() * 0x9E3779B9) >>> (32 - KEY_BITS);
  }

  /** Returns a test that passes the Bloom filter of every trace with a matching span. */
  Predicate<TraceBloomFilter> requiredBy(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return allOf(all.of().stream().map(this::requiredBy).toList());
    } else if (test instanceof SpanPredicate.Any any) {
      return anyOf(any.of().stream().map(this::requiredBy).toList());
    } else if (test instanceof SpanPredicate.WithRelative related) {
      return requiredBy(related.self());
    } else if (test instanceof SpanPredicate.OnAttribute attribute
        && attribute.bound() instanceof ValueBound.TextIn in
        && !isUnindexed(attribute.key())) {
      return anyOf(in.texts().stream().map(text -> having(attribute.key(), text)).toList());
    }
    return filter -> true;
  }

  private static Predicate<TraceBloomFilter> having(String key, String text) {
    long hash = TraceBloomFilter.hash(key, text);
    return filter -> filter.mayContain(hash);
  }

  private static Predicate<TraceBloomFilter> allOf(List<Predicate<TraceBloomFilter>> parts) {
    return anyReturns(parts, false).negate();
  }

  private static Predicate<TraceBloomFilter> anyOf(List<Predicate<TraceBloomFilter>> parts) {
    return anyReturns(parts, true);
  }

  private static Predicate<TraceBloomFilter> anyReturns(
      List<Predicate<TraceBloomFilter>> parts, boolean outcome) {
    return filter -> {
      for (Predicate<TraceBloomFilter> part : parts) {
        if (part.test(filter) == outcome) {
          return true;
        }
      }
      return false;
    };
  }
}
