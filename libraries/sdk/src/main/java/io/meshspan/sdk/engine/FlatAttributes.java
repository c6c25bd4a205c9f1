package io.meshspan.sdk.engine;

import io.meshspan.sdk.otlp.EncodedAttributes;
import io.meshspan.sdk.otlp.EncodedKey;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Attributes in one array: the {@link AttributeLayout} with the keys, then the values. A later
 * value replaces an earlier one of the same name, whatever its type. Only one thread at a time may
 * modify the array, while others may copy it.
 */
final class FlatAttributes implements Attributes, EncodedAttributes {
  private static final int INITIAL_CAPACITY = 5;

  private final AttributeLayout layout;
  private final Object[] entries;

  /** A view of the current entries. Later additions to the array are not visible. */
  FlatAttributes(Object[] entries) {
    this.entries = entries;
    layout = (AttributeLayout) entries[0];
  }

  /** Like the constructor, but returns OpenTelemetry's instance if empty. */
  static Attributes of(Object[] entries) {
    return ((AttributeLayout) entries[0]).size() == 0
        ? Attributes.empty()
        : new FlatAttributes(entries);
  }

  static Object[] allocate(AttributeLayout empty) {
    Object[] entries = new Object[1 + INITIAL_CAPACITY];
    entries[0] = empty;
    VarHandle.releaseFence(); // another thread may see the array before the next fence
    return entries;
  }

  /**
   * Fast path of {@link #with}: appends an attribute if a cached layout and space exist; otherwise
   * returns false.
   */
  static boolean add(Object[] entries, AttributeKey<?> key, Object value, int maxSize) {
    AttributeLayout longer = ((AttributeLayout) entries[0]).successor(key);
    if (longer == null || value == null) {
      return false;
    }
    int at = longer.size();
    if (at > maxSize || at >= entries.length) {
      return false;
    }
    entries[at] = value;
    VarHandle
        .releaseFence(); // for copy(): a thread that sees the layout or the array also sees the
    // values
    entries[0] = longer;
    return true;
  }

  /**
   * Adds or replaces an attribute.
   *
   * @param value must have the key's type
   * @param maxSize the maximum number of attributes
   * @return the array to use from now on; null if the maximum is reached
   */
  static Object[] with(Object[] entries, AttributeKey<?> key, Object value, int maxSize) {
    AttributeLayout layout = (AttributeLayout) entries[0];
    AttributeLayout longer = layout.successor(key);
    if (longer == null) {
      int at = layout.find(key.getKey());
      if (at < layout.size()) {
        return replaced(entries, at, key, value);
      }
    }
    int at = layout.size() + 1;
    if (at > maxSize) {
      return null;
    }
    Object[] all = at < entries.length ? entries : Arrays.copyOf(entries, 2 * at);
    all[at] = value;
    VarHandle
        .releaseFence(); // for copy(): a thread that sees the layout or the array also sees the
    // values
    all[0] = longer == null ? layout.append(key) : longer;
    return all;
  }

  private static Object[] replaced(Object[] entries, int at, AttributeKey<?> key, Object value) {
    AttributeLayout layout = (AttributeLayout) entries[0];
    AttributeLayout changed = layout.withType(at, key);
    Object[] all =
        changed == layout
            ? entries
            : entries.clone(); // copies, so that readers never see a value with the wrong type
    all[0] = changed;
    all[1 + at] = value;
    VarHandle.releaseFence();
    return all;
  }

  /** Merges two sets of attributes; the second takes precedence. */
  static Object[] withAll(Object[] entries, Object[] others) {
    AttributeLayout names = (AttributeLayout) others[0];
    Object[] all = entries;
    for (int i = 0; i < names.size(); i++) {
      all = with(all, names.key(i), others[1 + i], Integer.MAX_VALUE);
    }
    return all;
  }

  /** A copy of the current entries. Safe while another thread adds some. */
  static Object[] copy(Object[] entries) {
    AttributeLayout layout = (AttributeLayout) entries[0];
    VarHandle.acquireFence();
    Object[] copy = Arrays.copyOf(entries, 1 + layout.size());
    copy[0] = layout;
    return copy;
  }

  @Override
  @SuppressWarnings("unchecked") // values have their key's type
  public <T> T get(AttributeKey<T> key) {
    int at = key == null ? size() : layout.find(key.getKey());
    return at < size() && layout.key(at).getType() == key.getType() ? (T) entries[1 + at] : null;
  }

  @Override
  public void forEach(BiConsumer<? super AttributeKey<?>, ? super Object> action) {
    for (int i = 0; i < size(); i++) {
      action.accept(layout.key(i), entries[1 + i]);
    }
  }

  @Override
  public int size() {
    return layout.size();
  }

  @Override
  public EncodedKey encodedKey(int at) {
    return layout.encoded()[at];
  }

  @Override
  public Object value(int at) {
    return entries[1 + at];
  }

  @Override
  public boolean isEmpty() {
    return size() == 0;
  }

  @Override
  public Map<AttributeKey<?>, Object> asMap() {
    Map<AttributeKey<?>, Object> map = new LinkedHashMap<>();
    forEach(map::put);
    return Collections.unmodifiableMap(map);
  }

  @Override
  public AttributesBuilder toBuilder() {
    return Attributes.builder().putAll(this);
  }

  /** Equal only to its own kind, like OpenTelemetry's. */
  @Override
  public boolean equals(Object other) {
    return other instanceof FlatAttributes flat && asMap().equals(flat.asMap());
  }

  @Override
  public int hashCode() {
    return asMap().hashCode();
  }

  @Override
  public String toString() {
    return asMap().toString();
  }
}
