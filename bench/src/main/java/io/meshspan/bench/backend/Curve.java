package io.meshspan.bench.backend;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The main figures of each backend at each rate, as a Markdown table. */
final class Curve {
  private final Map<String, StringBuilder> rows = new LinkedHashMap<>();

  void add(int rate, BackendResult result) {
    rows.computeIfAbsent(result.name(), any -> new StringBuilder())
        .append(
            String.format(
                Locale.ROOT,
                "| %s | %,d | %.1f %% | %,.0f | %.0f | %.0f%s | %.1f |\n",
                result.name(),
                rate,
                100.0 * (double) result.lost() / (double) result.created(),
                result.spansPerCpuSecond(),
                (double) result.peakMemory() / 1e6,
                Ratios.acknowledgementMillis(result, "p99"),
                Ratios.acknowledgements(result),
                Ratios.queryMillis(result, BenchQuery.TRACE_BY_ID, 0.5)));
  }

  String table() {
    return "| | spans a second | lost | spans per CPU second | peak MB | acknowledged, p99 ms | trace by id, p50 ms |\n"
        + "|---".repeat(7)
        + "|\n"
        + String.join("", rows.values());
  }
}
