package io.meshspan.store.disk;

import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SplitTraces;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the sources that may hold other parts of a trace, for one query. Probing every segment for
 * every trace is quadratic in the store's size. Once the probes have cost as much as building
 * {@link SplitTraces}, it builds and uses that filter. Not thread-safe.
 */
final class TraceLocator {
  private final Snapshot snapshot;
  private final List<TraceSource> sources;
  private final Map<TraceSource, List<TraceSource>> withMemTables = new HashMap<>();
  private long probesLeft;
  private Optional<SplitTraces> split = Optional.empty();

  TraceLocator(Snapshot snapshot) {
    this.snapshot = snapshot;
    this.sources = snapshot.sources();
    this.probesLeft = snapshot.segments().stream().mapToLong(Segment::parts).sum();
  }

  /** The sources that may have parts of a trace that was found in {@code here}, newest first. */
  List<TraceSource> sourcesOf(TraceId id, TraceSource here) {
    if (!(here instanceof Segment)) {
      return sources;
    }
    if (split.isEmpty()) {
      probesLeft -= snapshot.segments().size() - 1;
      split = probesLeft < 0 ? Optional.of(SplitTraces.of(snapshot.segments())) : split;
      return sources;
    }
    return split.get().mayContain(id)
        ? sources
        : withMemTables.computeIfAbsent(here, this::afterMemTables);
  }

  private List<TraceSource> afterMemTables(TraceSource segment) {
    List<TraceSource> all = new ArrayList<>(snapshot.memTables());
    all.add(segment);
    return all;
  }
}
