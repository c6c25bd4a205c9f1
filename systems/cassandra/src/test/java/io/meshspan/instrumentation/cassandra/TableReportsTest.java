package io.meshspan.instrumentation.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TableReportsTest {
  private static final String STATUS = "replication.table_status";

  private final SimulatedNode node = new SimulatedNode("cassandra", "a");
  private final TableReports reports = new TableReports();

  private void scan(List<TableReading> tables) {
    node.reporter().submit(spans -> reports.report(spans, tables, PartitionSampler.Load.EVEN));
    node.run(2);
  }

  private static TableReading table(String name, int warnedReads, int pendingCompactions) {
    return new TableReading(
        name, warnedReads, 0, 1000, new TableReading.Storage(pendingCompactions, 0, ""));
  }

  @Test
  void onlyNewTombstoneReadsAreReported() {
    IntStream.of(500, 504, 504).forEach(reads -> scan(List.of(table("shop.jobs", reads, 2))));
    assertThat(node.values(STATUS, "replication.tombstones.reads")).containsExactly("4");
  }

  @Test
  void manyTablesWithProblemsTakeTurns() {
    List<TableReading> tables =
        IntStream.range(0, 40).mapToObj(i -> table("shop.t" + i, 0, 30)).toList();
    IntStream.range(0, 5).forEach(i -> scan(tables));
    assertThat(node.values(STATUS, "replication.table.name")).hasSize(40).doesNotHaveDuplicates();
  }
}
