package io.meshspan.store.disk;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SegmentHistory;
import io.meshspan.store.segment.SegmentWriter;
import io.meshspan.store.segment.TracePart;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/** Merges small segments and drops expired ones. Thread-safe. */
final class Compaction {
  /** How many segments of the same hour and level are merged. */
  static final int MERGED_SEGMENTS = 16;

  // Limits of a merged segment; they bound the memory for writing it.
  private static final long MAX_BYTES = 512L << 20;
  private static final long MAX_SPANS = 1L << 22;
  private static final long MAX_TABLES_WEIGHT = 256L << 20;

  private final AtomicReference<Snapshot> snapshot;
  private final SegmentFiles files;
  private final Retention retention;
  private final Clock clock;
  private final long maxBytes;
  private final ReentrantLock running = new ReentrantLock();
  private final Set<Long> unmergeable = new HashSet<>();
  private volatile boolean isStopped;
  private volatile String error = "";

  /**
   * A compaction that merges nothing yet.
   *
   * @param maxSegmentBytes the maximum size of a merged segment
   */
  Compaction(
      AtomicReference<Snapshot> snapshot,
      SegmentFiles files,
      Retention retention,
      Clock clock,
      long maxSegmentBytes) {
    this.snapshot = snapshot;
    this.files = files;
    this.retention = retention;
    this.clock = clock;
    this.maxBytes = Math.min(MAX_BYTES, maxSegmentBytes);
  }

  /** Why the last run failed; "" if it succeeded. */
  String error() {
    return error;
  }

  /** Ends a run after the current merge. */
  void stop() {
    isStopped = true;
  }

  /** Drops and merges what is due. Returns at once if another thread does. */
  void run() {
    if (!running.tryLock()) {
      return;
    }
    try {
      expire();
      List<Segment> parts = mergeable();
      while (!parts.isEmpty() && !isStopped) {
        replace(parts, List.of(merge(parts)));
        parts = mergeable();
      }
      error = "";
    } catch (IOException | RuntimeException | Error e) {
      error = "segments could not be merged or dropped: " + e;
    } finally {
      running.unlock();
    }
  }

  /** Drops the segments that exceed retention, oldest first. */
  void expire() {
    running.lock();
    try {
      Instant oldest = clock.instant().minus(retention.age());
      List<Segment> segments = snapshot.get().segments();
      long bytes = segments.stream().mapToLong(Segment::bytes).sum();
      List<Segment> expired = new ArrayList<>();
      for (Segment segment : segments) {
        if (bytes <= retention.bytes() && !StoreFiles.endOfHour(segment.path()).isBefore(oldest)) {
          break;
        }
        expired.add(segment);
        bytes -= segment.bytes();
      }
      replace(expired, List.of());
    } finally {
      running.unlock();
    }
  }

  private void replace(List<Segment> replaced, List<Segment> by) {
    if (!replaced.isEmpty()) {
      synchronized (snapshot) {
        snapshot.updateAndGet(current -> current.replace(replaced, by));
      }
      replaced.forEach(files::delete);
    }
  }

  /** The next segments to merge; none if there are too few. */
  private List<Segment> mergeable() {
    Map<String, List<Segment>> groups = new LinkedHashMap<>();
    for (Segment segment : snapshot.get().segments()) {
      if (isMergeable(segment)) {
        String hourAndLevel = segment.path().getParent() + "/" + segment.history().level();
        List<Segment> group = groups.computeIfAbsent(hourAndLevel, any -> new ArrayList<>());
        group.add(segment);
        if (group.size() == MERGED_SEGMENTS) {
          return group;
        }
      }
    }
    return List.of();
  }

  private boolean isMergeable(Segment segment) {
    return segment.bytes() <= maxBytes / MERGED_SEGMENTS
        && segment.spans() <= MAX_SPANS / MERGED_SEGMENTS
        && segment.tablesWeight() <= MAX_TABLES_WEIGHT / MERGED_SEGMENTS
        && segment.damagedBlocks().isEmpty() // stays, for repair
        && !unmergeable.contains(segment.number());
  }

  private Segment merge(List<Segment> parts) throws IOException {
    try {
      return files.write(parts.get(0).path().getParent(), writer -> merge(parts, writer));
    } catch (RuntimeException | Error e) {
      // It would fail again each time.
      parts.forEach(part -> unmergeable.add(part.number()));
      throw e;
    }
  }

  private SegmentHistory merge(List<Segment> parts, SegmentWriter writer) throws IOException {
    PriorityQueue<Turn> turns =
        new PriorityQueue<>(Comparator.comparing((Turn turn) -> turn.part.position()).reversed());
    parts.forEach(part -> addNext(part.oldestFirst(), turns));
    BlockCache cache = new BlockCache();
    Set<TraceId> inSeveral = new HashSet<>();
    while (!turns.isEmpty()) {
      Turn turn = turns.poll();
      TraceId id = turn.part.id();
      List<Span> spans = turn.part.spans().get();
      addNext(turn.rest, turns);
      if (TraceParts.count(parts, id) == 1) {
        writer.add(id, spans);
      } else if (inSeveral.add(id)) {
        writer.add(id, TraceParts.join(parts, id, cache));
      }
    }
    if (parts.stream().anyMatch(each -> !each.damagedBlocks().isEmpty())) {
      throw new IOException("a segment is damaged; it and those beside it are not merged");
    }
    List<Segment> others = new ArrayList<>(snapshot.get().segments());
    others.removeAll(parts);
    return new SegmentHistory(
        parts.stream().mapToLong(each -> each.history().tracesBegun()).sum(),
        parts.get(0).history().level() + 1,
        parts.stream().map(Segment::number).toList(),
        Snapshot.revisedTraces(parts)
            .filter(id -> others.stream().anyMatch(each -> each.partsOf(id) > 0))
            .toList());
  }

  private static void addNext(Iterator<TracePart> rest, PriorityQueue<Turn> turns) {
    if (rest.hasNext()) {
      turns.add(new Turn(rest.next(), rest));
    }
  }

  /** The next part of a segment, and those behind it. */
  private record Turn(TracePart part, Iterator<TracePart> rest) {}
}
