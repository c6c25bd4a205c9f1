package io.meshspan.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.cli.ParquetSpans;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.parquet.example.data.Group;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ParquetTraceFileTest {
  @TempDir Path folder;

  @Test
  @Tag("slow")
  void readsManyRowGroupsInOrder() throws Exception {
    // Random values, which no dictionary compresses, and more than fit into memory.
    Random random = new Random(Long.getLong("test.seed", 20_261_127L));
    List<String> names = new ArrayList<>();
    Path file = folder.resolve("spans.parquet");
    try (OutputStream out = Files.newOutputStream(file);
        TraceFile spans = new ParquetTraceFile(out)) {
      for (int i = 0; i < 2_500; i++) {
        byte[] noise = new byte[6_000];
        random.nextBytes(noise);
        names.add(i + Base64.getEncoder().encodeToString(noise));
        assertThat(spans.add(answer(names.get(i)))).isTrue();
      }
      assertThat(Files.size(file)).isPositive();
      spans.finish();
    }
    assertThat(ParquetSpans.read(file))
        .extracting(row -> row.getString("SpanName", 0))
        .isEqualTo(names);
  }

  private static ByteArrayInputStream answer(String name) {
    return new ByteArrayInputStream(
        """
        {"result":{"resourceSpans":[{"scopeSpans":[{"scope":{},"spans":[{"name":"%s","startTimeUnixNano":"1",
        "traceId":"0af7651916cd43dd8448eb211c80319c","spanId":"b7ad6b7169203331"}]}]}]}}
        """
            .formatted(name)
            .getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void writesAnEmptyTable() throws IOException {
    Path file = folder.resolve("none.parquet");
    try (OutputStream out = Files.newOutputStream(file);
        TraceFile spans = new ParquetTraceFile(out)) {
      assertThat(
              spans.add(new ByteArrayInputStream("{\"error\":1}".getBytes(StandardCharsets.UTF_8))))
          .isFalse();
      spans.finish();
    }
    List<Group> rows = ParquetSpans.read(file);
    assertThat(rows).isEmpty();
  }
}
