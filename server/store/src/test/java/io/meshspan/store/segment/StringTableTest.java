package io.meshspan.store.segment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Strings are inflated on demand. */
final class StringTableTest {
  /** Makes a deflated stream invalid (RFC 1951, 3.2.3). */
  private static final byte RESERVED_BLOCK_TYPE = 7;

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
  void theFirstReadInflatesLittleMoreThanItNeeds() {
    byte[] plain = String.join("", urls(1_000)).getBytes(UTF_8);
    DeflatedBytes bytes =
        new DeflatedBytes(ByteBuffer.wrap(codec.deflate(plain)), plain.length, codec);

    assertThat(bytes.upTo(5_000)).hasSizeBetween(5_000, 8_000);
    assertThat(bytes.upTo(5_100)).hasSizeLessThan(8_000);
    assertThat(bytes.upTo(9_000)).isEqualTo(plain);
  }

  /** Each URL is in three blocks, so the segment's table has it. */
  private static List<List<Span>> tracesWithSharedUrls() {
    List<String> urls = urls(3 * SegmentWriter.ROWS_PER_BLOCK);
    return IntStream.range(0, 3 * urls.size())
        .mapToObj(
            i ->
                List.of(
                    TestSegments.span(i + 1, 1, "shop")
                        .attributes(List.of(Attribute.of("url", urls.get(i % urls.size()))))
                        .build()))
        .toList();
  }

  @Test
  void aSegmentWithALargeDictionaryHasAllItsValues() throws IOException {
    List<List<Span>> traces = tracesWithSharedUrls();
    List<List<Span>> read = new ArrayList<>();

    TestSegments.open(1, TestSegments.write(traces))
        .oldestFirst()
        .forEachRemaining(part -> read.add(part.spans().get()));

    assertThat(read).isEqualTo(traces);
  }

  @Test
  void namesNeedNoValuesAndInvalidValuesAreNotBlamedOnBlocks() throws IOException {
    List<List<Span>> traces = tracesWithSharedUrls();
    byte[] file = TestSegments.write(traces);
    Segment segment = TestSegments.open(1, file);
    ByteBuffer tables =
        SegmentFormat.sections(segment.path(), ByteBuffer.wrap(file))[SegmentFormat.TABLES];
    ByteReader in = new ByteReader(tables);
    skipToDeflatedStrings(in);
    file[tables.arrayOffset() + in.position()] = RESERVED_BLOCK_TYPE;

    assertThat(segment.operations()).extracting(each -> each.operation().name()).contains("work");
    assertThatThrownBy(() -> segment.oldestFirst().forEachRemaining(part -> {}))
        .hasMessageContaining("its tables are invalid");
    assertThat(segment.damagedBlocks()).isEmpty();
  }

  private void skipToDeflatedStrings(ByteReader tables) {
    int count = tables.count();
    tables.int8();
    tables.raw(tables.varint());
    IntegerColumn.read(tables, count, codec);
    tables.varint();
    tables.varint();
  }
}
