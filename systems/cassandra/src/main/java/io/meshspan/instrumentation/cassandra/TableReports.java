package io.meshspan.instrumentation.cassandra;

import io.meshspan.api.replication.TableStatusSpan;
import io.meshspan.instrumentation.common.server.NodeSpans;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reports the tables that have a problem. If there are many, they take turns. Only for the
 * reporter's thread.
 */
final class TableReports {
  private static final int MAX_TABLES = 8;

  /** Any table that is written has a few. */
  private static final int MIN_PENDING_COMPACTIONS = 10;

  private static final class Table {
    final CounterGrowth warned = new CounterGrowth();
    final CounterGrowth aborted = new CounterGrowth();
    TableReading latest;
    long reportedInScan;

    boolean hasTombstoneReads() {
      return warned.hasGrown() || aborted.hasGrown();
    }

    boolean hasProblem() {
      return hasTombstoneReads()
          || latest.storage().largeSize() > 0
          || latest.storage().pendingCompactions() >= MIN_PENDING_COMPACTIONS;
    }

    boolean isHot(PartitionSampler.Load load) {
      return latest.name().equals(load.table());
    }
  }

  private Map<String, Table> tables = Map.of();
  private long scans;

  void report(NodeSpans spans, List<TableReading> readings, PartitionSampler.Load load) {
    scans++;
    Map<String, Table> existing = new LinkedHashMap<>();
    for (TableReading reading : readings) {
      Table table = Objects.requireNonNullElseGet(tables.get(reading.name()), Table::new);
      table.latest = reading;
      table.warned.update(reading.warnedReads());
      table.aborted.update(reading.abortedReads());
      existing.put(reading.name(), table);
    }
    tables = existing;
    tables.values().stream()
        .filter(table -> table.hasProblem() || table.isHot(load))
        .sorted(Comparator.comparingLong(table -> table.isHot(load) ? -1 : table.reportedInScan))
        .limit(MAX_TABLES)
        .forEach(table -> report(spans, table, load));
  }

  private void report(NodeSpans spans, Table table, PartitionSampler.Load load) {
    TableReading.Storage storage = table.latest.storage();
    TableStatusSpan span =
        spans
            .replication(spans.now())
            .tableStatus(table.latest.name())
            .pendingCompactions(storage.pendingCompactions());
    if (table.hasTombstoneReads()) {
      long aborted = table.aborted.take();
      span.tombstoneReads(table.warned.take() + aborted)
          .abortedReads(aborted)
          .tombstoneLimit(table.latest.tombstoneLimit());
    }
    if (table.isHot(load)) {
      span.hotToken(load.token()).hotRate(load.rate()).requestRate(load.totalRate());
    }
    if (storage.largeSize() > 0) {
      span.largeSize(storage.largeSize());
    }
    if (!storage.largeToken().isEmpty()) {
      span.largeToken(storage.largeToken());
    }
    spans.end(span, spans.now());
    table.reportedInScan = scans;
  }
}
