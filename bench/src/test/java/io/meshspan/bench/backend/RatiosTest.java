package io.meshspan.bench.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RatiosTest {
  private static final JsonNode LOAD =
      new ObjectMapper()
          .createObjectNode()
          .put("created", 1_010)
          .put("exported", 1_003)
          .put("dropped", 7)
          .set("batchAnswerNanos", new ObjectMapper().createObjectNode().put("p50", 2_500_000));

  @Test
  void comparesTheFirstBackendWithTheOthers() {
    String table = Ratios.of(List.of(result("Ours", 2, 50), result("Theirs", 4, 200)));

    assertThat(table)
        .startsWith("|  | Ours | Theirs | ratio to Theirs |\n|---|---|---|---|\n")
        .contains("| spans lost | 10 | 10 | 1.00x |\n")
        .contains("| of these, dropped by the sender | 7 | 7 | 1.00x |\n")
        .contains("| temporary files, MB | 9 | 9 | 1.00x |\n")
        .contains("| spans per CPU second | 500 | 250 | 2.00x |\n")
        .contains("| bytes on disk per span | 25 | 100 | 0.25x |\n")
        .contains("| batch acknowledged, p50 ms | 2.5 | 2.5 | 1.00x |\n")
        .contains("| batch acknowledged, p99 ms | – | – | – |\n")
        .contains("| by id, p50 ms | 3.0 | 3.0 | 1.00x |\n");
  }

  @Test
  void marksAP99OfFewerThanAThousandSamples() {
    BackendResult ours = result("Ours", 2, 50);
    BackendResult theirs = result("Theirs", 2, 50);
    ours.queries().get("by id").times().record(3_000_000, 999);
    theirs.queries().get("by id").times().record(6_000_000, 998);

    assertThat(Ratios.of(List.of(ours, theirs)))
        .contains("| by id, p99 ms | 3.0 (1,000 samples) | 6.0 (999 samples: TOO FEW) | 0.50x |");
  }

  @Test
  void showsADashForAQueryThatWasNotSent() {
    BackendResult without =
        new BackendResult("Silent", LOAD, 1_000, 1_000, 4, 0, 0, 0, Map.of(), 0);

    assertThat(Ratios.of(List.of(result("Ours", 2, 50), without)))
        .contains("| by id, p50 ms | 3.0 | – | – |\n");
  }

  @Test
  void showsNoRatiosForASingleBackend() {
    assertThat(Ratios.of(List.of(result("Ours", 2, 50))))
        .startsWith("|  | Ours |\n|---|---|\n")
        .contains("| CPU seconds | 2.0 |\n");
  }

  private static BackendResult result(String name, double cpuSeconds, long kilobytes) {
    QueryTimings timings = new QueryTimings();
    timings.add(3_000_000, 100);
    Map<String, QueryTimings> queries = Map.of("by id", timings);
    return new BackendResult(
        name, LOAD, 1_000, 1_000, cpuSeconds, kilobytes * 1_000, 9_000_000, 0, queries, 0);
  }
}
