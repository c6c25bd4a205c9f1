package io.meshspan.store.segment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.SeedSpans;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Content that is invalid although its checksum matches. */
final class InvalidSegmentTest {
  @Test
  void anInvalidIndexIsRefusedOnOpening() {
    assertThatThrownBy(() -> with(SegmentFormat.INDEX, 5, 9))
        .isInstanceOf(DamagedSegmentException.class)
        .hasMessage("the index is invalid");
  }

  @Test
  void aBlockThatClaimsMillionsOfValuesFailsOneQueryAndIsThenSkipped() throws Exception {
    Segment segment = with(SegmentParts.BLOCK, 4, 1 << 25);

    assertThatThrownBy(() -> segment.spansOf(SeedSpans.TRACE))
        .hasMessageStartingWith("segment file: a block is invalid")
        .hasRootCauseMessage("a block has a wrong number of values");
    assertThat(segment.spansOf(SeedSpans.TRACE)).isEmpty();
    assertThat(segment.damagedBlocks()).hasSize(1);
  }

  @Test
  void tablesThatClaimBillionsOfStringsAreReported() {
    assertThatThrownBy(() -> with(SegmentFormat.TABLES, 0, Integer.MAX_VALUE).operations())
        .hasMessageStartingWith("segment file: its tables are invalid");
  }

  @Test
  void listingOperationsDoesNotKeepTheTables() throws Exception {
    byte[] file = SegmentParts.write(SeedSpans.everyField());
    Segment segment = open(file);
    assertThat(segment.operations()).isNotEmpty();

    Arrays.fill(file, (byte) -1);

    assertThatThrownBy(segment::tables).hasMessageContaining("its tables are invalid");
  }

  @Test
  void theFailureOfACallbackIsNoDamage() throws Exception {
    Segment segment = open(SegmentParts.write(SeedSpans.everyField()));
    RuntimeException failure = new IllegalArgumentException();

    assertThatThrownBy(
            () ->
                segment.resourcesOf(
                    SeedSpans.TRACE,
                    new BlockCache(),
                    (id, resource) -> {
                      throw failure;
                    }))
        .isSameAs(failure);
    assertThat(segment.damagedBlocks()).isEmpty();
  }

  @Test
  void nestingEndsAtTheDeepestValueThatALogTakes() throws Exception {
    List<Span> spans =
        List.of(
            SeedSpans.span(1)
                .resource(new Resource(List.of(new Attribute("k", SeedSpans.nested(100)))))
                .build());

    assertThat(open(SegmentParts.write(spans)).spansOf(SeedSpans.TRACE)).isEqualTo(spans);
    assertThatThrownBy(() -> NestedValue.read("l1;".repeat(101) + "e"))
        .hasMessage("a value is nested too deeply");
  }

  @Test
  void magnitudesAreNotNested() {
    ByteReader forms = new ByteReader(UTF_8.encode("\3".repeat(100_000)));

    assertThatThrownBy(() -> IntegerColumn.read(forms, 1, new DeflateCodec()))
        .hasMessage("unknown form of bit lengths");
  }

  /** A segment with another value for one of the first varints of a part. */
  private static Segment with(int part, int varint, int value) throws IOException {
    SegmentParts parts = new SegmentParts(SeedSpans.everyField());
    ByteReader in = new ByteReader(ByteBuffer.wrap(parts.part(part)));
    ByteWriter out = new ByteWriter();
    for (int i = 0; i <= varint; i++) {
      long before = in.varint();
      out.varint(i == varint ? value : before);
    }
    return open(
        parts.with(part, Mutator.replace(parts.part(part), 0, in.position(), out.toBytes())));
  }

  private static Segment open(byte[] file) throws IOException {
    return Segment.of(Path.of("file"), 1, ByteBuffer.wrap(file));
  }
}
