package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * An immutable list of a store's sources: its memtables and segments. Each span is visible in
 * exactly one of them.
 *
 * <p>{@link #append}, {@link #flushed} and {@link #replace} hide replaced versions of spans.
 * Callers must synchronize on the store's snapshot reference, so that a new segment misses no
 * hidden span.
 *
 * @param active the memtable that new spans are added to
 * @param frozen memtables that are being written as segments; at most one
 * @param segments by hour and number, which is the order in which they expire
 * @param spansDropped the number of spans in expired segments, since the store was opened
 */
record Snapshot(MemTable active, List<MemTable> frozen, List<Segment> segments, long spansDropped) {
  Snapshot {
    frozen = List.copyOf(frozen);
    segments = segments.stream().sorted(Comparator.comparing(Segment::path)).toList();
  }

  /** The sources of a store that was just opened. */
  static Snapshot of(MemTable empty, List<Segment> segments) {
    return new Snapshot(empty, List.of(), segments, 0).hidingReplaced(revisedTraces(segments));
  }

  static Stream<TraceId> revisedTraces(List<Segment> segments) {
    return segments.stream().flatMap(each -> each.lineage().revisedTraces().stream()).distinct();
  }

  private Snapshot hidingReplaced(Stream<TraceId> traces) {
    List<TraceSource> sources = sources();
    traces.distinct().forEach(id -> TraceParts.hideReplaced(sources, id));
    return this;
  }

  /** Adds a batch to the active memtable, skipping spans that any source already has. */
  AppendOutcome append(List<Span> batch) {
    List<TraceSource> others = sources();
    return active.append(batch, others.subList(1, others.size()));
  }

  Snapshot freeze(MemTable next) {
    return new Snapshot(next, List.of(active), segments, spansDropped);
  }

  /** Returns the snapshot in which these segments replace the frozen memtable. */
  Snapshot flushed(List<Segment> written) {
    List<Segment> all = new ArrayList<>(segments);
    all.addAll(written);
    return new Snapshot(active, List.of(), all, spansDropped)
        .hidingReplaced(frozen.stream().flatMap(each -> each.tracesWithHiddenSpans().stream()));
  }

  Snapshot replace(List<Segment> replaced, List<Segment> replacements) {
    List<Segment> all = new ArrayList<>(segments);
    all.removeAll(replaced);
    all.addAll(replacements);
    if (replacements.isEmpty()) {
      // A span's new version may expire before the old one.
      return new Snapshot(active, frozen, all, spansDropped + spans(replaced))
          .hidingReplaced(revisedTraces(replaced));
    }
    return new Snapshot(active, frozen, all, spansDropped)
        .hidingReplaced(replaced.stream().flatMap(each -> each.tracesWithHiddenSpans().stream()));
  }

  /** All sources, newest first. */
  List<TraceSource> sources() {
    List<TraceSource> all = new ArrayList<>(memTables());
    for (int i = segments.size() - 1; i >= 0; i--) {
      all.add(segments.get(i));
    }
    return all;
  }

  List<MemTable> memTables() {
    List<MemTable> all = new ArrayList<>();
    all.add(active);
    all.addAll(frozen);
    return all;
  }

  long spans() {
    return memTables().stream().mapToLong(MemTable::spans).sum() + spans(segments);
  }

  private static long spans(List<Segment> segments) {
    return segments.stream().mapToLong(Segment::spans).sum();
  }

  long traces() {
    return memTables().stream().mapToLong(MemTable::newTraces).sum()
        + segments.stream().mapToLong(each -> each.lineage().newTraces()).sum();
  }
}
