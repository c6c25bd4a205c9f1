package io.meshspan.backend.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupStatus;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.store.node.MeshId;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConsumerMetricsTest {
  private final ConsumerCluster cluster = new ConsumerCluster(() -> {});

  ConsumerMetricsTest() {
    cluster.add(new LogStatus(1, "broker-1", "orders-0", 0, 10_000, 10_000, 10_000));
  }

  private void report(String group, long committed) {
    var position = new GroupStatus.Position("orders-0", committed, Optional.empty(), -1, -1, -1);
    var unused =
        cluster.add(
            new GroupStatus(
                2, "broker-1", group, "stable", "", 1, 1, -1, List.of(), List.of(position)));
  }

  private List<String> scrape() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.builder()
        .build()
        .write(
            out, new ConsumerMetrics(() -> Map.of(new MeshId("eu"), cluster.groups(2))).collect());
    return out.toString(UTF_8).lines().filter(line -> !line.startsWith("#")).toList();
  }

  @Test
  void keepsTheGroupsFurthestBehindAndCountsTheOthers() throws IOException {
    IntStream.range(0, ConsumerMetrics.MAX_GROUPS + 7)
        .forEach(lag -> report("g" + lag, 10_000L - lag));

    assertThat(scrape())
        .contains("meshspan_consumer_groups_left_out 7.0")
        .filteredOn(line -> line.contains("lag_records"))
        .hasSize(ConsumerMetrics.MAX_GROUPS)
        .contains("meshspan_consumer_group_lag_records{group=\"g7\",mesh=\"eu\"} 7.0")
        .noneMatch(line -> line.contains("\"g6\""));
  }

  @Test
  void longNamesThatBecomeEqualDoNotFailTheScrape() throws IOException {
    report("x".repeat(280) + "a", 9_999);
    report("x".repeat(280) + "b", 9_000);

    assertThat(scrape())
        .contains("meshspan_consumer_groups_left_out 1.0")
        .anyMatch(line -> line.endsWith("} 1000.0"));
  }

  @Test
  void anUnknownLagHasNoSeries() throws IOException {
    report("new", -1);

    assertThat(scrape())
        .containsExactly(
            "meshspan_consumer_group_members{group=\"new\",mesh=\"eu\"} 1.0",
            "meshspan_consumer_groups_left_out 0.0");
  }
}
