package io.meshspan.store.disk;

import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SplitTraces;
import io.meshspan.store.segment.TraceSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the sources that may hold other parts of a trace, for one query. Looking up every trace in
 * every segment is quadratic in the store's size. {@link SegmentOverlaps} usually leaves few
 * segments; where it leaves many, {@link SplitTraces} leaves few traces. Not thread-safe.
 */
final class TraceLocator {
  /** Up to this many lookups of a trace are cheaper than the filter of split traces. */
  private static final int FEW_LOOKUPS = 4;

  private final Snapshot snapshot;
  private final List<TraceSource> sources;
  private final List<TraceSource> memTables;
  private final Map<Segment, Candidates> candidates = new HashMap<>();
  private final SplitTraces.Lazy split;

  /** The sources for a trace that may be in other segments, and for one that is not. */
  private record Candidates(List<TraceSource> ifSplit, List<TraceSource> otherwise) {}

  TraceLocator(Snapshot snapshot) {
    this.snapshot = snapshot;
    this.sources = snapshot.sources();
    this.memTables = snapshot.withMemTables(List.of());
    this.split = new SplitTraces.Lazy(snapshot.segments());
  }

  /** The sources that may have parts of a trace that was found in {@code here}, newest first. */
  List<TraceSource> sourcesOf(TraceId id, TraceSource here) {
    if (!(here instanceof Segment segment)) {
      return ((MemTable) here).beganHere(id) ? memTables : sources;
    }
    Candidates found = candidates.computeIfAbsent(segment, this::candidatesOf);
    int lookups = found.ifSplit.size() - found.otherwise.size();
    return lookups <= FEW_LOOKUPS || split.test(lookups).test(id) ? found.ifSplit : found.otherwise;
  }

  private Candidates candidatesOf(Segment segment) {
    return new Candidates(
        snapshot.withMemTables(snapshot.overlapping(segment)),
        snapshot.withMemTables(List.of(segment)));
  }
}
