package io.meshspan.store.segment;

import io.meshspan.store.TraceFilter;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A segment or memtable. A trace may have parts in several sources. */
public interface TraceSource {
  /** The number of parts of this trace; 0 if the source has none. */
  int partsOf(TraceId id);

  /** Whether it has a part of any of these traces. */
  default boolean hasAny(Stream<TraceId> ids) {
    return ids.anyMatch(id -> partsOf(id) > 0);
  }

  /** The spans of this trace in this source, including hidden ones, in the order of their start. */
  List<Span> spansOf(TraceId id);

  /** Like {@link #spansOf(TraceId)}, with a cache for callers that read many traces. */
  default List<Span> spansOf(TraceId id, BlockCache cache) {
    return spansOf(id);
  }

  /**
   * Sets which spans of a trace have a newer version in another source. Counts, rollups and span
   * scans then skip them. One caller at a time.
   *
   * @param spans indexes into {@link #spansOf}
   */
  void hide(TraceId id, BitSet spans);

  /** The traces with hidden spans. */
  Set<TraceId> tracesWithHiddenSpans();

  /** Passes the identity of each visible span of this trace to a consumer. Reads no attributes. */
  void identitiesOf(TraceId id, BlockCache cache, Consumer<Span.Identity> to);

  /** Passes the id and resource of each visible span of this trace to a consumer. */
  void resourcesOf(TraceId id, BlockCache cache, BiConsumer<SpanId, Resource> to);

  /** An upper bound for the start of any trace part, in nanoseconds since 1970. */
  default long latestPartStart() {
    return Long.MAX_VALUE;
  }

  /**
   * All parts with a matching span, and possibly others, by the start of their first span here,
   * newest first. A trace may occur more than once.
   *
   * @param isElsewhere whether another source has spans of a trace
   * @param shouldContinue ends the iteration once it returns false
   */
  Iterator<TracePart> newestFirst(
      TraceFilter filter, Predicate<TraceId> isElsewhere, BooleanSupplier shouldContinue);
}
