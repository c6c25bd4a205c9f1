package io.meshspan.model.ring;

import static io.meshspan.model.names.AttributeNames.REPLICATION_COMPACTIONS_PENDING;
import static io.meshspan.model.names.AttributeNames.REPLICATION_HOT_RATE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_HOT_TOKEN;
import static io.meshspan.model.names.AttributeNames.REPLICATION_LARGE_SIZE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_LARGE_TOKEN;
import static io.meshspan.model.names.AttributeNames.REPLICATION_REQUESTS_RATE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TABLE_NAME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TOMBSTONES_ABORTED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TOMBSTONES_LIMIT;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TOMBSTONES_READS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.Thresholds;

/**
 * A {@code replication.table_status}. A number that the span lacks is {@link SpanFields#ABSENT},
 * and a text is empty.
 *
 * @param hotRate requests a second for the partition with {@code hotToken}
 * @param requestRate requests a second for all tables of the node
 * @param largeSize in bytes
 */
public record TableStatus(
    String table,
    long tombstoneReads,
    long tombstoneLimit,
    long abortedReads,
    String hotToken,
    long hotRate,
    long requestRate,
    String largeToken,
    long largeSize,
    long pendingCompactions) {

  public static TableStatus of(SpanFields span) {
    return new TableStatus(
        span.text(REPLICATION_TABLE_NAME),
        span.number(REPLICATION_TOMBSTONES_READS),
        span.number(REPLICATION_TOMBSTONES_LIMIT),
        span.number(REPLICATION_TOMBSTONES_ABORTED),
        span.text(REPLICATION_HOT_TOKEN),
        span.number(REPLICATION_HOT_RATE),
        span.number(REPLICATION_REQUESTS_RATE),
        span.text(REPLICATION_LARGE_TOKEN),
        span.number(REPLICATION_LARGE_SIZE),
        span.number(REPLICATION_COMPACTIONS_PENDING));
  }

  public boolean hasTombstoneReads() {
    return (double) tombstoneReads >= Thresholds.TOMBSTONE_READS;
  }

  public boolean hasHotPartition() {
    return (double) hotRate >= Thresholds.HOT_PARTITION
        && (double) requestRate / hotRate <= Thresholds.HOT_PARTITION_UNLESS;
  }

  public boolean hasLargePartition() {
    return (double) largeSize > Thresholds.LARGE_PARTITION;
  }

  public boolean hasCompactionBacklog() {
    return (double) pendingCompactions >= Thresholds.COMPACTION_BACKLOG;
  }
}
