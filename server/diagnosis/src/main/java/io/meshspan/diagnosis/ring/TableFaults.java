package io.meshspan.diagnosis.ring;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.servers.ReceivedSpan;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.TableStatus;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows each {@link TableFault} on each node, and reports it once for its table. */
public final class TableFaults {
  private static final int MAX_TABLES = 2_000;

  private static final class Table {
    final FindingKey key;
    final Map<Node, TableEpisode> episodes = new LinkedHashMap<>();
    long updatedAt;
    boolean isUpdated;

    Table(FindingKey key) {
      this.key = key;
    }
  }

  private final Reporter reporter;
  private final BoundedMap<FindingKey, Table> tables;

  public TableFaults(Reporter reporter, Runnable onActiveDropped) {
    this.reporter = reporter;
    tables = new BoundedMap<>(MAX_TABLES, table -> table.updatedAt, onActiveDropped);
  }

  public void onStatus(ReceivedSpan span) {
    TableStatus status = TableStatus.of(span.fields());
    for (TableFault fault : TableFault.values()) {
      if (fault.size(status) > 0 && !status.table().isEmpty()) {
        Table table =
            tables.getOrAdd(
                FindingKey.of(span.node().mesh(), fault.kind, new Subject.OfTable(status.table())),
                Table::new,
                span.at());
        table.episodes.compute(
            span.node(),
            (node, old) ->
                old != null && fault.continues(old, status)
                    ? old.plus(span, status)
                    : TableEpisode.of(fault, span, status));
        table.updatedAt = span.at();
        table.isUpdated = true;
      }
    }
  }

  public void evaluate(long now) {
    for (Table table : tables.values()) {
      table
          .episodes
          .values()
          .removeIf(each -> now - each.latest().at() > each.fault().maxGap(each));
      if (table.isUpdated) {
        table.isUpdated = false;
        report(table, now);
      }
    }
    tables.values().removeIf(table -> table.episodes.isEmpty());
  }

  private void report(Table table, long now) {
    List<TableEpisode> confirmed =
        table.episodes.values().stream().filter(each -> each.fault().isConfirmed(each)).toList();
    if (confirmed.isEmpty()) {
      return;
    }
    TableEpisode worst = Collections.max(confirmed, Comparator.comparingLong(TableEpisode::size));
    TableFault fault = worst.fault();
    reporter.report(
        new Detection(
            table.key,
            Collections.max(confirmed.stream().map(fault::confidence).toList()),
            worst.since(),
            confirmed.stream().mapToLong(each -> each.latest().end()).max().orElseThrow(),
            fault.describe(worst, confirmed.stream().map(each -> each.latest().node()).toList()),
            List.of(worst.latest().ref())),
        fault.maxGap(worst),
        now);
  }

  /** Returns the newest open finding about requests that are expensive on this node. */
  Optional<FindingReport> loadOn(Node node) {
    return tables.values().stream()
        .filter(
            table ->
                table.episodes.containsKey(node)
                    && (table.key.kind().equals(KindNames.HOT_PARTITION)
                        || table.key.kind().equals(KindNames.TOMBSTONE_READS)))
        .flatMap(table -> reporter.find(table.key).stream())
        .max(Comparator.comparingLong(FindingReport::since));
  }
}
