package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of strings inflate little. Zeros in the deflated bytes show which ones are not read. */
final class StringTableTest {
  private final DeflateCodec codec = new DeflateCodec();

  @AfterEach
  void close() {
    codec.close();
  }

  private static List<String> urls(int count) {
    Random random = new Random(1);
    return IntStream.range(0, count)
        .mapToObj(i -> i + "/orders/" + random.nextLong() + "/é?cursor=" + random.nextLong())
        .toList();
  }

  private byte[] write(List<String> texts) {
    ByteWriter out = new ByteWriter();
    StringTable.write(texts, codec, out);
    return out.toBytes();
  }

  private List<String> read(byte[] bytes, int count) {
    return StringTable.readLazily(new ByteReader(ByteBuffer.wrap(bytes)), count, codec);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 500, 999})
  void readsAllStringsWhicheverIsFirst(int first) {
    List<String> urls = urls(1_000);
    List<String> read = read(write(urls), urls.size());

    assertThat(read.get(first)).isEqualTo(urls.get(first));
    assertThat(read).isEqualTo(urls);
  }

  @Test
  void aStringNeedsNoBytesFarBehindIt() {
    List<String> urls = urls(1_000);
    byte[] bytes = write(urls);
    Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte) 0);
    List<String> read = read(bytes, urls.size());

    assertThat(read.subList(100, 105)).isEqualTo(urls.subList(100, 105));
  }

  @Test
  void aSegmentsNamesNeedNoneOfItsManyValues() {
    SegmentTablesWriter writer = new SegmentTablesWriter();
    List<String> strings = new ArrayList<>(urls(10_000));
    for (String url : strings) {
      while (writer.sharedValue(url) == 0) {
        // A value is shared from its third block on.
      }
    }
    writer.shape(TestSegments.span(1, 1, "shop").build());
    strings.add("work");
    byte[] bytes = writer.write(codec);
    assertThat(SegmentTables.read(ByteBuffer.wrap(bytes), writer.heapBytes(), codec).strings())
        .isEqualTo(strings);

    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 0);

    assertThat(SegmentTables.read(ByteBuffer.wrap(bytes), writer.heapBytes(), codec).shapes())
        .extracting(SpanShape::name)
        .containsExactly("work");
  }
}
