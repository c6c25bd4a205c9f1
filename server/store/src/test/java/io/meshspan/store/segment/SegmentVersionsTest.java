package io.meshspan.store.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SegmentVersionsTest {
  private static final TraceId TRACE = new TraceId(1, 2);
  private static final Span SPAN =
      Span.builder(TRACE, new SpanId(3), "raft.commit")
          .times(SpanRollup.MINUTE_NANOS, SpanRollup.MINUTE_NANOS + 5)
          .build();

  @TempDir Path directory;

  @Test
  void aMinuteIncludesItsEndAndNotItsStart() throws Exception {
    List<SpanRollup> rollups = ofVersion(SegmentFormat.VERSION).rollups().stored().orElseThrow();
    assertThat(rollups).extracting(SpanRollup::epochMinute).containsExactly(0L);
  }

  @Test
  void readsWhatTheFirstReleaseWrote() throws Exception {
    Path file = Files.write(directory.resolve("segment"), fixture("segment-4.base64"));
    Segment segment = Segment.open(file, 1);
    List<List<Span>> read = new ArrayList<>();
    segment.oldestFirst().forEachRemaining(part -> read.add(part.spans().get()));
    assertThat(read).isEqualTo(FixtureTraces.inOrder());
    for (List<Span> trace : read) {
      assertThat(segment.spansOf(trace.get(0).traceId())).isEqualTo(trace);
    }
    assertThat(segment.partsOf(TRACE)).isZero();
  }

  /** Decodes a Base64 fixture that a released version wrote. */
  private static byte[] fixture(String name) throws IOException {
    try (InputStream text = SegmentVersionsTest.class.getResourceAsStream(name)) {
      return Base64.getMimeDecoder().decode(text.readAllBytes());
    }
  }

  @Test
  void rejectsOtherVersions() {
    assertThatThrownBy(() -> ofVersion(SegmentFormat.VERSION + 1))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("was written by a newer Meshspan");
    assertThatThrownBy(() -> ofVersion(SegmentFormat.VERSION - 1))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("segment format 3, which no release wrote");
  }

  /** Writes a segment with another version number in its footer. */
  private Segment ofVersion(int version) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    try (SegmentWriter writer = new SegmentWriter(written::write)) {
      writer.add(TRACE, List.of(SPAN));
      writer.finish(new SegmentLineage(1, 0, List.of(), List.of()));
    }
    ByteBuffer bytes = ByteBuffer.wrap(written.toByteArray());
    int end = bytes.capacity();
    bytes.put(end - 9, (byte) version);
    CRC32C crc = new CRC32C();
    int footer = SegmentFormat.FOOTER_BYTES;
    crc.update(bytes.array(), end - footer, footer - 8);
    bytes.putInt(end - 8, (int) crc.getValue());
    return Segment.open(Files.write(directory.resolve("segment"), bytes.array()), 1);
  }
}
