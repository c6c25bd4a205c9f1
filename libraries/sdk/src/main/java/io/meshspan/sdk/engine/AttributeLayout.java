package io.meshspan.sdk.engine;

import io.meshspan.sdk.otlp.EncodedKey;
import io.opentelemetry.api.common.AttributeKey;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The keys of a span's attributes, in insertion order. Spans of one operation usually set the same
 * keys in the same order and share a layout: each span stores only the values, and finds the
 * position of the next one without a search.
 *
 * <p>Immutable, except for cached successors. The number of cached layouts is bounded, so that
 * dynamic keys cost time but no memory. Thread-safe.
 */
final class AttributeLayout {
  private static final int MAX_CACHED = 4_096;
  private static final int MAX_SUCCESSORS = 16; // searched sequentially

  private final AttributeKey<?>[] keys;
  private final AttributeKey<?> last; // null if empty
  private final int size;
  private final AtomicInteger cachedLayouts; // shared by all layouts with the same root
  private volatile AttributeLayout successor; // first layout with one more key; null if none
  private AttributeLayout sibling; // next layout with the same predecessor; null if none
  private volatile EncodedKey[] encoded; // lazily created

  private AttributeLayout(AttributeKey<?>[] keys, AtomicInteger cachedLayouts) {
    this.keys = keys;
    this.cachedLayouts = cachedLayouts;
    size = keys.length;
    last = size == 0 ? null : keys[size - 1];
  }

  /** The root layout, without keys. */
  static AttributeLayout empty() {
    return new AttributeLayout(new AttributeKey<?>[0], new AtomicInteger());
  }

  int size() {
    return size;
  }

  AttributeKey<?> key(int at) {
    return keys[at];
  }

  /** The encoded keys, in order. Must not be modified. */
  EncodedKey[] encoded() {
    EncodedKey[] all = encoded;
    if (all == null) {
      all = new EncodedKey[keys.length];
      for (int i = 0; i < all.length; i++) {
        all[i] = EncodedKey.of(keys[i].getKey());
      }
      encoded = all;
    }
    return all;
  }

  /** The position of a name; {@link #size} if absent. */
  int find(String name) {
    int hash = name.hashCode(); // strings cache their hash, which differs for most names
    int at = 0;
    while (at < keys.length) {
      String known = keys[at].getKey();
      if (known.hashCode() == hash && known.equals(name)) {
        break;
      }
      at++;
    }
    return at;
  }

  /** The cached layout with this key appended; null if there is none for the same object. */
  @SuppressWarnings("ReferenceEquality") // append() finds equal keys, more slowly
  AttributeLayout successor(AttributeKey<?> key) {
    AttributeLayout each = successor;
    while (each != null && each.last != key) {
      each = each.sibling;
    }
    return each;
  }

  /** The layout with this key appended, whose name must be new. */
  AttributeLayout append(AttributeKey<?> key) {
    int successors = 0;
    for (AttributeLayout each = successor; each != null; each = each.sibling) {
      if (each.last.equals(key)) {
        return each;
      }
      successors++;
    }
    AttributeKey<?>[] longer = Arrays.copyOf(keys, keys.length + 1);
    longer[keys.length] = key;
    AttributeLayout appended = new AttributeLayout(longer, cachedLayouts);
    if (successors < MAX_SUCCESSORS && cachedLayouts.get() < MAX_CACHED) {
      cache(appended);
    }
    return appended;
  }

  private synchronized void cache(AttributeLayout appended) {
    appended.sibling = successor;
    successor = appended;
    cachedLayouts.incrementAndGet();
  }

  /** The layout with another type for an existing name. */
  AttributeLayout withType(int at, AttributeKey<?> key) {
    if (keys[at].getType() == key.getType()) {
      return this;
    }
    AttributeKey<?>[] others = keys.clone();
    others[at] = key;
    return new AttributeLayout(others, cachedLayouts);
  }
}
