package io.meshspan.store.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.SeedSpans;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The bodies of the log's frames, as they are read after their checksum matched. */
final class LogRecordsFuzzTest extends FuzzTarget {

  LogRecordsFuzzTest() {
    super(Mutator.Syntax.BINARY);
  }

  @Override
  protected boolean parse(byte[] input)
      throws Exception { // A frame is never shorter than the header.
    return input.length >= BatchWriter.HEADER_BYTES && BatchReader.read(input).isPresent();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return List.of(body(SeedSpans.everyField()), body(SeedSpans.many(3)), nested(8));
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return SeedSpans.shapes(LogRecordsFuzzTest::body);
  }

  private static byte[] body(List<Span> spans) {
    return BatchWriter.bodies(spans).get(0);
  }

  private static byte[] nested(int levels) {
    return body(
        List.of(
            SeedSpans.span(1)
                .attributes(List.of(new Attribute("k", SeedSpans.nested(levels))))
                .build()));
  }

  @Test
  void valuesAreWrittenAndReadUpToAHundredLevels() {
    byte[] deepest = nested(100);
    int list = new String(deepest, ISO_8859_1).indexOf("\6\1");

    assertThat(BatchReader.read(deepest)).isPresent();
    assertThat(BatchReader.read(Mutator.replace(deepest, list, list, utf8("\6\1")))).isEmpty();
    assertThatThrownBy(() -> nested(101)).hasMessageContaining("more than 100 levels");
  }
}
