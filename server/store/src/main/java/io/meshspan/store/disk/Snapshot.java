package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.TimeRange;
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
 * @param recordsDropped the same for log records
 */
record Snapshot(
    MemTable active,
    List<MemTable> frozen,
    List<Segment> segments,
    SegmentOverlaps overlaps,
    long spansDropped,
    long recordsDropped) {
  Snapshot {
    frozen = List.copyOf(frozen);
    segments = segments.stream().sorted(Comparator.comparing(Segment::path)).toList();
  }

  /** The sources of a store that was just opened. */
  static Snapshot of(MemTable empty, List<Segment> segments, SegmentOverlaps overlaps) {
    return new Snapshot(empty, List.of(), segments, overlaps, 0, 0)
        .hidingReplaced(revisedTraces(segments));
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
    return new Snapshot(next, List.of(active), segments, overlaps, spansDropped, recordsDropped);
  }

  /** Returns the snapshot in which these segments replace the frozen memtable. */
  Snapshot flushed(List<Segment> written) {
    List<Segment> all = new ArrayList<>(segments);
    all.addAll(written);
    List<TraceId> continued = frozen.get(0).continuedTraces();
    List<Segment> overlapping =
        segments.stream().filter(each -> each.hasAny(continued.stream())).toList();
    SegmentOverlaps next = overlaps;
    for (Segment segment : written) {
      Stream<Segment> sibling = written.stream().filter(each -> each.number() < segment.number());
      next = next.with(segment, Stream.concat(overlapping.stream(), sibling).toList());
    }
    return new Snapshot(active, List.of(), all, next, spansDropped, recordsDropped)
        .hidingReplaced(frozen.stream().flatMap(each -> each.tracesWithHiddenSpans().stream()));
  }

  /** Replaces segments with the one that they were merged into, or with none. */
  Snapshot replace(List<Segment> replaced, List<Segment> replacements) {
    List<Segment> all = new ArrayList<>(segments);
    all.removeAll(replaced);
    if (replacements.isEmpty()) {
      // A span's new version may expire before the old one.
      return new Snapshot(
              active,
              frozen,
              all,
              overlaps.without(replaced),
              spansDropped + count(replaced, false),
              recordsDropped + count(replaced, true))
          .hidingReplaced(revisedTraces(replaced));
    }
    SegmentOverlaps next = overlaps.merged(replaced, replacements.get(0), all);
    all.addAll(replacements);
    return new Snapshot(active, frozen, all, next, spansDropped, recordsDropped)
        .hidingReplaced(replaced.stream().flatMap(each -> each.tracesWithHiddenSpans().stream()));
  }

  /** Records what a segment overlaps, unless it has been removed. */
  Snapshot withOverlaps(Segment segment, List<Segment> overlapping) {
    return segments.contains(segment)
        ? new Snapshot(
            active,
            frozen,
            segments,
            overlaps.with(segment, overlapping),
            spansDropped,
            recordsDropped)
        : this;
  }

  /** The segments that may have parts of a segment's traces, including itself. */
  List<Segment> overlapping(Segment segment) {
    return segments.stream()
        .filter(each -> each.equals(segment) || overlaps.mayOverlap(segment, each))
        .toList();
  }

  /** The traces of memtables that may also have parts in segments. */
  List<TraceId> continuedTraces() {
    return memTables().stream().flatMap(each -> each.continuedTraces().stream()).toList();
  }

  /** The segments that may have spans that start in the range. */
  List<Segment> segmentsIn(TimeRange range) {
    return segments.stream()
        .filter(each -> each.starts().map(range::overlaps).orElse(false))
        .toList();
  }

  /** All sources, newest first. */
  List<TraceSource> sources() {
    return withMemTables(segments);
  }

  /** The memtables and some of the segments, newest first. */
  List<TraceSource> withMemTables(List<Segment> some) {
    List<TraceSource> all = new ArrayList<>(memTables());
    for (int i = some.size() - 1; i >= 0; i--) {
      all.add(some.get(i));
    }
    return all;
  }

  List<MemTable> memTables() {
    List<MemTable> all = new ArrayList<>();
    all.add(active);
    all.addAll(frozen);
    return all;
  }

  /** The number of spans, without log records. */
  long spans() {
    return memTables().stream().mapToLong(MemTable::spansWithoutRecords).sum()
        + count(segments, false);
  }

  long records() {
    return memTables().stream().mapToLong(each -> each.spans() - each.spansWithoutRecords()).sum()
        + count(segments, true);
  }

  private static long count(List<Segment> segments, boolean ofRecords) {
    return segments.stream()
        .filter(each -> StoreFiles.isOfRecords(each.path()) == ofRecords)
        .mapToLong(Segment::spans)
        .sum();
  }

  long traces() {
    return memTables().stream().mapToLong(MemTable::newTraces).sum()
        + segments.stream().mapToLong(each -> each.lineage().newTraces()).sum();
  }
}
