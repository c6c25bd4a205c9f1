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
  private static final int MIN_HOT_RATE = 50;
  private static final long MAX_PARTITION_SIZE = 100L << 20;
  private static final int MIN_BACKLOG = 20;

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
    return tombstoneReads > 0;
  }

  /** The share is of the whole node, because a small table may have only one partition. */
  public boolean hasHotPartition() {
    return hotRate >= MIN_HOT_RATE && 3 * hotRate >= requestRate;
  }

  public boolean hasLargePartition() {
    return largeSize > MAX_PARTITION_SIZE;
  }

  public boolean hasCompactionBacklog() {
    return pendingCompactions >= MIN_BACKLOG;
  }
}
