package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A dictionary-encoded string column: the distinct strings in order of first occurrence, and a code
 * for each value.
 *
 * @param references for each entry, its index in the shared strings plus one, or 0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StringColumn(List<String> entries, long[] references, long[] codes) {

  static StringColumn write(
      List<String> values, SegmentTablesWriter tables, DeflateCodec codec, ByteWriter out) {
    Map<String, Integer> known = new HashMap<>(values.size());
    List<String> distinct = new ArrayList<>();
    List<String> inline = new ArrayList<>();
    LongList entries = new LongList();
    long[] codes = new long[values.size()];
    for (int i = 0; i < codes.length; i++) {
      String value = values.get(i);
      Integer code = known.get(value);
      if (code == null) {
        code = known.size();
        known.put(value, code);
        distinct.add(value);
        int shared = tables.sharedValue(value);
        entries.add(shared);
        if (shared == 0) {
          inline.add(value);
        }
      }
      codes[i] = code;
    }
    out.varint(entries.size());
    entries.writeIntegers(codec, out);
    StringTable.write(inline, codec, out);
    IntegerColumn.write(codes, codes.length, codec, out);
    return new StringColumn(distinct, entries.toArray(), codes);
  }

  /** Its entries are a {@link LazyList}. */
  static StringColumn read(ByteReader in, int count, List<String> shared, DeflateCodec codec) {
    int size = in.upTo(count);
    long[] references = IntegerColumn.read(in, size, codec);
    int[] inlineIndexes = new int[size];
    int inlineCount = 0;
    for (int i = 0; i < size; i++) {
      inlineIndexes[i] = inlineCount;
      inlineCount += references[i] == 0 ? 1 : 0;
    }
    List<String> inline = StringTable.readLazily(in, inlineCount, codec);
    List<String> entries =
        new LazyList<>(
            size,
            i ->
                references[i] == 0
                    ? inline.get(inlineIndexes[i])
                    : shared.get((int) references[i] - 1));
    return new StringColumn(entries, references, IntegerColumn.read(in, count, codec));
  }

  String value(int index) {
    return entries.get((int) codes[index]);
  }
}
