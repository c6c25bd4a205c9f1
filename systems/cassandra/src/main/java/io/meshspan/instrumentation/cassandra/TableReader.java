package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.instrumentation.common.server.Interval;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.db.DecoratedKey;
import org.apache.cassandra.db.Keyspace;
import org.apache.cassandra.db.SinglePartitionReadCommand;
import org.apache.cassandra.db.guardrails.Guardrails;
import org.apache.cassandra.db.partitions.PartitionUpdate;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.io.sstable.SSTable;
import org.apache.cassandra.metrics.TableMetrics;
import org.apache.cassandra.schema.SchemaConstants;
import org.apache.cassandra.schema.TableMetadata;

/**
 * Reads the users' tables. Hooks may call it on any thread; one thread at a time calls {@link
 * #read}.
 */
final class TableReader {
  /** A file has only a histogram of its partitions' sizes, whose buckets grow by this factor. */
  private static final double BUCKET_GROWTH = 1.2;

  private record LargePartition(String token, long size) {}

  private final PartitionSampler sampler;
  private final Map<String, LargePartition> written = new ConcurrentHashMap<>();
  private final Map<String, TableReading.Storage> storage = new HashMap<>();
  private final Interval storageInterval = new Interval(10 * SECOND);

  TableReader(PartitionSampler sampler) {
    this.sampler = sampler;
  }

  /** Unlike {@code Keyspace.all()}, this opens none. */
  static Stream<Keyspace> userKeyspaces() {
    return Keyspace.allExisting().filter(each -> !SchemaConstants.isSystemKeyspace(each.getName()));
  }

  void onRead(Object command) {
    SinglePartitionReadCommand read = (SinglePartitionReadCommand) command;
    sample(read.metadata(), read.partitionKey().getToken());
  }

  void onWrite(Object update) {
    PartitionUpdate write = (PartitionUpdate) update;
    sample(write.metadata(), write.partitionKey().getToken());
  }

  private void sample(TableMetadata table, Token token) {
    if (isHash(token)) {
      sampler.add(table.keyspace, table.name, token);
    }
  }

  /** The token of an ordered partitioner is the key itself, which is the users' data. */
  private static boolean isHash(Token token) {
    return !token.getPartitioner().preservesOrder();
  }

  void onLargePartition(Object writer, Object guardrail, Object key, long size) {
    TableMetadata table = ((SSTable) writer).metadata();
    Token token = ((DecoratedKey) key).getToken();
    if (guardrail == Guardrails.partitionSize && isHash(token)) {
      written.merge(
          table.keyspace + "." + table.name,
          new LargePartition(token.toString(), size),
          (old, next) -> old.size > next.size && !old.token.equals(next.token) ? old : next);
    }
  }

  /** May wait for the lock of a table's compaction strategy. */
  List<TableReading> read(long now) {
    Map<String, TableMetrics> tables = new HashMap<>();
    userKeyspaces()
        .forEach(
            keyspace ->
                keyspace
                    .getColumnFamilyStores()
                    .forEach(
                        table -> tables.put(keyspace.getName() + "." + table.name, table.metric)));
    if (storageInterval.isDue(now)) {
      storage.clear();
      written.keySet().retainAll(tables.keySet());
    }
    List<TableReading> readings = new ArrayList<>();
    tables.forEach(
        (name, metrics) ->
            readings.add(
                new TableReading(
                    name,
                    metrics.tombstoneWarnings.getCount(),
                    metrics.tombstoneFailures.getCount(),
                    DatabaseDescriptor.getTombstoneWarnThreshold(),
                    storage.computeIfAbsent(name, any -> storageOf(name, metrics)))));
    return readings;
  }

  /** The partition that was written counts only while the largest one in the files has its size. */
  private TableReading.Storage storageOf(String table, TableMetrics metrics) {
    int pending = metrics.pendingCompactions.getValue();
    long atMost = metrics.maxPartitionSize.getValue();
    long atLeast = (long) (atMost / BUCKET_GROWTH);
    LargePartition known = written.get(table);
    return known != null && known.size >= atLeast && known.size <= atMost
        ? new TableReading.Storage(pending, known.size, known.token)
        : new TableReading.Storage(
            pending, atLeast > TableReading.LARGE_PARTITION ? atLeast : 0, "");
  }
}
