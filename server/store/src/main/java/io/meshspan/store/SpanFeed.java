package io.meshspan.store;

import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A change feed of a shared store: the spans that any backend has stored, in order of arrival.
 * Duplicates are not removed and fragments are not merged.
 *
 * <p>Thread-safe. Both methods throw {@link StoreUnavailableException} if no shard answers, or if a
 * query fails on a shard that is considered up.
 */
public interface SpanFeed {
  /**
   * The spans of one insert.
   *
   * @param ageNanos the time since its arrival, by the store's clock. A batch becomes visible some
   *     time after it arrives, so batches can appear out of order.
   */
  record Batch(long id, long ageNanos, long spans) {}

  /**
   * Visible batches.
   *
   * @param batches oldest first
   * @param shards the names of the shards that answered
   */
  record Listing(List<Batch> batches, Set<String> shards) {
    public Listing {
      batches = List.copyOf(batches);
      shards = Set.copyOf(shards);
    }
  }

  /** Lists the batches that are no older than {@code maxAgeNanos}. */
  Listing list(long maxAgeNanos);

  /** Reads batches by their ids. Batches on a shard that is down are omitted. */
  Map<Long, List<Span>> read(List<Long> ids);
}
