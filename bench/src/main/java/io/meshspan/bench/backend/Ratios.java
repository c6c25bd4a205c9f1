package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Formats the results as a Markdown table with the ratios of the first backend to the others. */
final class Ratios {
  private static final int MIN_SAMPLES = 1_000;

  private final List<BackendResult> results;
  private final StringBuilder table = new StringBuilder();

  private Ratios(List<BackendResult> results) {
    this.results = results;
  }

  static String of(List<BackendResult> results) {
    return new Ratios(results).table();
  }

  private String table() {
    List<String> header = new ArrayList<>(List.of(""));
    results.forEach(result -> header.add(result.name()));
    results.stream().skip(1).forEach(result -> header.add("ratio to " + result.name()));
    line(header);
    table.append("|---".repeat(header.size())).append("|\n");
    row("spans created", "%,.0f", BackendResult::created);
    row("spans lost", "%,.0f", BackendResult::lost);
    row("of these, dropped by the sender", "%,.0f", BackendResult::droppedBySender);
    row("CPU seconds", "%.1f", BackendResult::cpuSeconds);
    row("spans per CPU second", "%,.0f", BackendResult::spansPerCpuSecond);
    row("bytes on disk per span", "%.0f", BackendResult::bytesPerSpan);
    row("temporary files, MB", "%.0f", result -> result.temporaryBytes() / 1e6);
    row("peak resident memory, MB", "%.0f", result -> result.peakMemory() / 1e6);
    row("batch acknowledged, p50 ms", "%.1f", result -> acknowledgementMillis(result, "p50"));
    row(
        "batch acknowledged, p99 ms",
        "%.1f",
        result -> acknowledgementMillis(result, "p99"),
        Ratios::acknowledgements);
    row("failed queries", "%.0f", BackendResult::failedQueries);
    Set<String> queries = new LinkedHashSet<>();
    results.forEach(result -> queries.addAll(result.queries().keySet()));
    for (String query : queries) {
      row(query + ", p50 ms", "%.1f", result -> queryMillis(result, query, 0.5));
      row(
          query + ", p99 ms",
          "%.1f",
          result -> queryMillis(result, query, 0.99),
          result -> samples(result.queries().get(query).times().count()));
    }
    return table.toString();
  }

  private void row(String label, String format, ToDoubleFunction<BackendResult> value) {
    row(label, format, value, result -> "");
  }

  private void row(
      String label,
      String format,
      ToDoubleFunction<BackendResult> value,
      Function<BackendResult, String> note) {
    double[] values = results.stream().mapToDouble(value).toArray();
    List<String> cells = new ArrayList<>(List.of(label));
    for (int i = 0; i < values.length; i++) {
      cells.add(
          text(format, values[i]) + (Double.isNaN(values[i]) ? "" : note.apply(results.get(i))));
    }
    Arrays.stream(values)
        .skip(1)
        .forEach(each -> cells.add(text("%.2fx", each == 0 ? Double.NaN : values[0] / each)));
    line(cells);
  }

  private void line(List<String> cells) {
    table.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }

  private static String text(String format, double value) {
    return Double.isNaN(value) ? "–" : String.format(Locale.ROOT, format, value);
  }

  /** The note on a p99 of acknowledgements. */
  static String acknowledgements(BackendResult result) {
    return samples(result.load().path("batchAnswerNanos").path("count").longValue());
  }

  private static String samples(long count) {
    return String.format(
        Locale.ROOT, " (%,d samples%s)", count, count < MIN_SAMPLES ? ": TOO FEW" : "");
  }

  static double acknowledgementMillis(BackendResult result, String percentile) {
    JsonNode nanos = result.load().path("batchAnswerNanos").path(percentile);
    return nanos.isNumber() ? nanos.longValue() / 1e6 : Double.NaN;
  }

  /** Returns NaN for a query that was not sent. */
  static double queryMillis(BackendResult result, String query, double percentile) {
    QueryTimings timings = result.queries().get(query);
    return timings == null || timings.times().count() == 0
        ? Double.NaN
        : timings.times().at(percentile) / 1e6;
  }
}
