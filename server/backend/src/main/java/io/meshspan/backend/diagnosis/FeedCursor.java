package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.store.SpanFeed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the batches of a feed that were not read yet. Not thread-safe. */
final class FeedCursor {
  /** Listings overlap by this much, since inserts can become visible late. */
  private static final long OVERLAP = 10 * SECOND;

  /** The overlap for replicas that lag. It costs more, so only some listings use it. */
  private static final long LONG_OVERLAP = MINUTE;

  private static final int LISTINGS_PER_LONG_OVERLAP = 10;

  private final SpanFeed feed;

  /** The arrival times of the batches that were read, by id. */
  private final Map<Long, Long> read = new HashMap<>();

  private long floor;
  private long listings;

  /** A batch, with its arrival time on this backend's clock. */
  record Arrival(long id, long at, long spans) {}

  /**
   * The batches that were not read, oldest first.
   *
   * @param shards the names of the shards that responded
   */
  record Unread(List<Arrival> batches, Set<String> shards) {}

  /**
   * @param floor batches that arrived before this time are never listed
   */
  FeedCursor(SpanFeed feed, long floor) {
    this.feed = feed;
    this.floor = floor;
  }

  /**
   * Lists the unread batches.
   *
   * @param position the time up to which batches were read, except for late ones
   */
  Unread unread(long position, long now) {
    skipTo(position - LONG_OVERLAP);
    boolean isLong = listings++ % LISTINGS_PER_LONG_OVERLAP == 0;
    SpanFeed.Listing all = feed.list(now - (isLong ? floor : Math.max(floor, position - OVERLAP)));
    return new Unread(
        all.batches().stream()
            .filter(each -> !read.containsKey(each.id()))
            .map(each -> new Arrival(each.id(), now - each.ageNanos(), each.spans()))
            .toList(),
        all.shards());
  }

  void markRead(List<Arrival> batches) {
    batches.forEach(each -> read.put(each.id(), each.at()));
  }

  /** Skips all batches that arrived before a time. */
  void skipTo(long time) {
    floor = Math.max(floor, time);
    // Arrival times are estimates, and a slow listing makes them too early, so keep a margin.
    read.values().removeIf(at -> at < floor - LONG_OVERLAP);
  }
}
