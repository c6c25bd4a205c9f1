package io.meshspan.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.bench.spans.SpanBenchmarks;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void showsBothFiguresAndTheirRatios() {
    String table =
        Table.of(
            List.of(new ResultRow("off", "ours", "others", "≤ 2 ns")),
            Map.of("ours", new Measurement(1, 0.1, 0), "others", new Measurement(28, 2, 112)));
    assertThat(table)
        .endsWith("| off | 1.0 ± 0.1 ns, 0 B | 28.0 ± 2.0 ns, 112 B | 0.04x | 0.00x | ≤ 2 ns |\n");
  }

  @Test
  void omitsTimeWhereOnlyMemoryWasMeasured() {
    String table =
        Table.of(
            List.of(new ResultRow("waiting", "ours", "others", "none")),
            Map.of("ours", new Measurement(0, 0, 200), "others", new Measurement(0, 0, 800)));
    assertThat(table).endsWith("| waiting | 200 B | 800 B | – | 0.25x | none |\n");
  }

  @Test
  void writesJson() throws JsonProcessingException {
    JsonNode row =
        new ObjectMapper()
            .readTree(
                Table.json(
                    List.of(new ResultRow("recorded", "ours", "others", "≤ 0.4x")),
                    Map.of(
                        "ours", new Measurement(10, 1, 32), "others", new Measurement(40, 2, 0))))
            .get(0);
    assertThat(row.get("meshspan").get("bytes").asDouble()).isEqualTo(32);
    assertThat(row.get("timeRatio").asDouble()).isEqualTo(0.25);
    assertThat(row.has("bytesRatio")).isFalse();
  }

  @Test
  @Tag("slow")
  void hasBenchmarksForAllComparisons() {
    Map<String, Double> retained = SpanBenchmarks.retainedBytes(20_000);
    assertThat(retained.values()).allSatisfy(bytes -> assertThat(bytes).isPositive());
    List<String> measured =
        Stream.concat(
                retained.keySet().stream(),
                Arrays.stream(SpanBenchmarks.class.getMethods()).map(Method::getName))
            .toList();
    for (ResultRow row : SpanBenchmarks.COMPARISONS) {
      assertThat(measured).contains(row.ours(), row.others());
    }
  }
}
