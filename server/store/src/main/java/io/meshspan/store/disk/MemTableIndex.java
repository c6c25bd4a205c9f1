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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;

/**
 * Lets a search skip the traces of a memtable that lack a resource, span name, status or attribute
 * value, by their {@link TraceBloomFilter}. One writer, many readers.
 */
final class MemTableIndex {
  private static final int KEY_BITS = 12;

  /** With more resources or span names, testing each takes longer than it saves. */
  static final int MAX_DISTINCT = 2_048;

  /**
   * A hashed bit set of the keys that the Bloom filters do not cover: keys of resources and scopes,
   * and keys with values that are not strings.
   */
  private final AtomicLongArray unindexedKeys = new AtomicLongArray(1 << (KEY_BITS - 6));

  private final Set<Resource> resources = ConcurrentHashMap.newKeySet();
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private Resource lastResource;

  /** Adds a span to its trace's Bloom filter. Must be called before the span is published. */
  void add(Span span, TraceBloomFilter to) {
    to.addFields(span);
    remember(span.name(), names);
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
      remember(span.resource(), resources);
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

  private static <T> void remember(T value, Set<T> distinct) {
    if (!distinct.contains(value) && distinct.size() < MAX_DISTINCT) {
      distinct.add(value);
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
    } else if (test instanceof SpanPredicate.OnService service) {
      return requiredBy(
          new SpanPredicate.OnResource(each -> service.accepts().test(each.service())));
    } else if (test instanceof SpanPredicate.OnResource resource) {
      long bits = bitsOf(resources, resource.accepts());
      return filter -> (filter.resources() & bits) != 0;
    } else if (test instanceof SpanPredicate.OnName name) {
      long bits = bitsOf(names, name.accepts());
      return filter -> (filter.names() & bits) != 0;
    } else if (test instanceof SpanPredicate.OnStatus status) {
      long bits = status.accepted().stream().mapToLong(TraceBloomFilter::statusBit).sum();
      return filter -> (filter.statuses() & bits) != 0;
    } else if (test instanceof SpanPredicate.OnAttribute attribute
        && attribute.places().equals(Set.of(SpanPredicate.Place.RESOURCE))) {
      return requiredBy(new SpanPredicate.OnResource(each -> attribute.test(each.attributes())));
    } else if (test instanceof SpanPredicate.OnAttribute attribute
        && attribute.bound() instanceof ValueBound.TextIn in
        && !isUnindexed(attribute.key())) {
      return anyOf(in.texts().stream().map(text -> having(attribute.key(), text)).toList());
    }
    return filter -> true;
  }

  /** The bits of the accepted values; all bits if not every value is known. */
  private static <T> long bitsOf(Set<T> distinct, Predicate<T> accepts) {
    return distinct.size() == MAX_DISTINCT
        ? -1
        : distinct.stream()
            .filter(accepts)
            .mapToLong(TraceBloomFilter::bitOf)
            .reduce(0, (one, other) -> one | other);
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
      for (int i = 0; i < parts.size(); i++) {
        if (parts.get(i).test(filter) == outcome) {
          return true;
        }
      }
      return false;
    };
  }
}
