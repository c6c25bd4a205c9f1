package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The latest updates of a value, newest first, at most {@link #MAX_SIZE}. Joining is commutative,
 * associative and idempotent, as a merge must be. Immutable.
 */
record RecentUpdates(List<UpdateContext> newest) {
  static final int MAX_SIZE = 16;
  static final RecentUpdates NONE = new RecentUpdates(List.of());

  RecentUpdates {
    newest = List.copyOf(newest);
  }

  static RecentUpdates of(Collection<UpdateContext> updates) {
    return updates.isEmpty() ? NONE : newestOf(updates.stream());
  }

  private static RecentUpdates newestOf(Stream<UpdateContext> updates) {
    return new RecentUpdates(
        updates.distinct().sorted(UpdateContext.NEWEST_FIRST).limit(MAX_SIZE).toList());
  }

  RecentUpdates with(UpdateContext update) {
    return newestOf(Stream.concat(Stream.of(update), newest.stream()));
  }

  RecentUpdates join(RecentUpdates other) {
    return newest.equals(other.newest)
        ? this
        : newestOf(Stream.concat(newest.stream(), other.newest.stream()));
  }

  /** Returns the updates that {@code other} lacks, newest first. */
  List<UpdateContext> missingFrom(RecentUpdates other) {
    return newest.stream().filter(update -> !other.hasSeen(update)).toList();
  }

  /** If the list is full, an older update counts as seen: it was evicted, or arrived too late. */
  private boolean hasSeen(UpdateContext update) {
    boolean isTooOld =
        newest.size() == MAX_SIZE
            && UpdateContext.NEWEST_FIRST.compare(update, newest.get(MAX_SIZE - 1)) > 0;
    return isTooOld || newest.contains(update);
  }

  static List<TraceContext> traces(List<UpdateContext> updates) {
    return updates.stream().map(UpdateContext::trace).toList();
  }
}
