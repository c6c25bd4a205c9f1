package io.meshspan.store;

import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The spans of a shared store in the order of their arrival, whichever process has stored them.
 * Spans come as they were sent: with duplicates, and with fragments that are not merged.
 *
 * <p>Thread-safe. Both methods throw {@link StoreUnavailableException} if no shard answers, or if
 * one fails that is not down.
 */
public interface SpanFeed {
  /**
   * The spans of one insert.
   *
   * @param ageNanos since its arrival, by the store's clock. It becomes visible some time after
   *     that, so batches appear out of order.
   */
  record Batch(long id, long ageNanos, long spans) {}

  /**
   * Visible batches.
   *
   * @param batches oldest first
   * @param shards the names of those that have answered
   */
  record Listing(List<Batch> batches, Set<String> shards) {
    public Listing {
      batches = List.copyOf(batches);
      shards = Set.copyOf(shards);
    }
  }

  /** Lists the batches that have at most this age. */
  Listing list(long maxAgeNanos);

  /** Reads batches by their ids. Those on a shard that does not answer are missing. */
  Map<Long, List<Span>> read(List<Long> ids);
}
