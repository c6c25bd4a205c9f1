package io.meshspan.instrumentation.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows which logs end with transaction markers and aborted records. Consumers never receive those,
 * so many never commit past them. Only transactional batches are observed; a gap between two of
 * them is ordinary records. Thread-safe.
 */
final class TransactionTails {
  private static final int MAX_PARTITIONS = 20_000;
  private static final int MAX_OPEN = 100;

  private static final class Tail {
    /** Where the last batch of each open transaction ends, by producer. */
    private final Map<Long, Long> open = new HashMap<>(2);

    private long end = -1;
    private long readable;

    private void extend(long first, long last) {
      if (first != end || open.size() > MAX_OPEN) {
        readable = first;
        open.clear();
      }
      end = last + 1;
    }

    synchronized void addBatch(long producer, long first, long last) {
      extend(first, last);
      open.put(producer, end);
    }

    synchronized void addMarker(long producer, long offset, boolean isAbort) {
      extend(offset, offset);
      Long written = open.remove(producer);
      if (written != null && !isAbort) {
        readable = Math.max(readable, written);
      }
    }

    synchronized long readableEnd(long logEnd) {
      return logEnd > end
          ? logEnd
          : Math.min(logEnd, open.values().stream().reduce(readable, Math::max));
    }
  }

  private final Map<PartitionName, Tail> tails = new ConcurrentHashMap<>();

  void addBatch(PartitionName partition, long producer, long first, long last) {
    tailOf(partition).addBatch(producer, first, last);
  }

  void addMarker(PartitionName partition, long producer, long offset, boolean isAbort) {
    tailOf(partition).addMarker(producer, offset, isAbort);
  }

  private Tail tailOf(PartitionName partition) {
    Tail known = tails.get(partition);
    if (known != null) {
      return known;
    }
    if (tails.size() >= MAX_PARTITIONS) {
      tails.clear(); // most are of deleted topics
    }
    return tails.computeIfAbsent(partition, any -> new Tail());
  }

  /** The offset after the last record that is committed, or may still be. */
  long readableEnd(PartitionName partition, long logEnd) {
    Tail tail = tails.get(partition);
    return tail == null ? logEnd : tail.readableEnd(logEnd);
  }
}
