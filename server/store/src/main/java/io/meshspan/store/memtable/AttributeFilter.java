package io.meshspan.store.memtable;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.ValueBound;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two Bloom filters of 64 bits over the attributes of a span, its events and its links: one of
 * keys, and one of keys with values.
 */
final class AttributeFilter {
  private static final long MIX = 0x9E3779B97F4A7C15L;

  long keys;
  long values;

  AttributeFilter(Span span) {
    add(span.attributes());
    for (int i = 0; i < span.events().size(); i++) {
      add(span.events().get(i).attributes());
    }
    for (int i = 0; i < span.links().size(); i++) {
      add(span.links().get(i).attributes());
    }
  }

  private void add(List<Attribute> attributes) {
    for (int i = 0; i < attributes.size(); i++) {
      String key = attributes.get(i).key();
      keys |= bits(key, "");
      // Other values have a text too, but it is costly. They count as "", which any search accepts.
      values |=
          bits(
              key,
              attributes.get(i).value() instanceof AttributeValue.StringValue text
                  ? text.value()
                  : "");
    }
  }

  /** Passes every row that has a matching attribute, and some others. */
  static RowSelector requiredBy(SpanPredicate.OnAttribute test) {

    long[] values =
        test.bound() instanceof ValueBound.TextIn in
            ? Stream.concat(Stream.of(""), in.texts().stream())
                .mapToLong(text -> bits(test.key(), text))
                .toArray()
            : new long[] {0};
    long key = bits(test.key(), "");
    return (cursor, candidates) -> {
      RowChunk chunk = cursor.chunk;
      long passed = 0;
      for (long rest = candidates; rest != 0; rest &= rest - 1) {
        int index = cursor.groupIndex() + Long.numberOfTrailingZeros(rest);
        if ((chunk.keyFilters[index] & key) == key && hasAny(chunk.valueFilters[index], values)) {
          passed |= Long.lowestOneBit(rest);
        }
      }
      return passed;
    };
  }

  static boolean mayHave(Row row, String key) {
    long bits = bits(key, "");
    return (row.chunk.keyFilters[row.index] & bits) == bits;
  }

  private static boolean hasAny(long filter, long[] values) {
    for (long bits : values) {
      if ((filter & bits) == bits) {
        return true;
      }
    }
    return false;
  }

  /** Strings cache their hashes, and most are shared. */
  private static long bits(String key, String text) {
    long hash = (key.hashCode() * MIX + text.hashCode()) * MIX;
    return 1L << (hash >>> 58) | 1L << (hash >>> 52) | 1L << (hash >>> 46);
  }
}
