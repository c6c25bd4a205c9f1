package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class TraceIdFilterTest {
  /** Of the ids 1 to {@code count}, which differ less than any random ones. */
  private static byte[] written(int count) {
    LongList ids = new LongList();
    for (int id = 1; id <= count; id++) {
      ids.add(0);
      ids.add(id);
    }
    ByteWriter out = new ByteWriter();
    TraceIdFilter.write(ids, out);
    return out.toBytes();
  }

  private static long passing(TraceIdFilter filter, int from, int to) {
    return LongStream.rangeClosed(from, to)
        .filter(id -> filter.mayContain(TracePartIndex.hash(0, id)))
        .count();
  }

  @Test
  void passesAllOfItsIdsAndFewOthers() {
    TraceIdFilter filter = new TraceIdFilter(ByteBuffer.wrap(written(10_000)));

    assertThat(passing(filter, 1, 10_000)).isEqualTo(10_000);
    assertThat(passing(filter, 10_001, 20_000)).isLessThan(300);
  }

  /** Another hash would hide the traces of stored segments. */
  @Test
  void keepsItsBits() {
    assertThat(HexFormat.of().formatHex(written(8))).isEqualTo("02f360427d60008a0100441228825241");
  }
}
