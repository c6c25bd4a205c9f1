package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class TraceIdBloomFilterTest {
  /** Encodes the filter of the ids 1 to {@code count}, which are a harder case than random ids. */
  private static byte[] written(int count) {
    LongList ids = new LongList();
    for (int id = 1; id <= count; id++) {
      ids.add(0);
      ids.add(id);
    }
    ByteWriter out = new ByteWriter();
    TraceIdBloomFilter.write(ids, out);
    return out.toBytes();
  }

  private static long passing(TraceIdBloomFilter filter, int from, int to) {
    return LongStream.rangeClosed(from, to)
        .filter(id -> filter.mayContain(TracePartIndex.hash(0, id)))
        .count();
  }

  @Test
  void passesAllOfItsIdsAndFewOthers() {
    TraceIdBloomFilter filter = new TraceIdBloomFilter(ByteBuffer.wrap(written(10_000)));

    assertThat(passing(filter, 1, 10_000)).isEqualTo(10_000);
    assertThat(passing(filter, 10_001, 20_000)).isLessThan(300);
  }

  /** The hash is part of the format: a change would hide the traces of stored segments. */
  @Test
  void keepsItsBits() {
    assertThat(HexFormat.of().formatHex(written(8))).isEqualTo("02f360427d60008a0100441228825241");
  }
}
