package io.meshspan.store.disk;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SegmentLineage;
import io.meshspan.store.segment.SegmentWriter;
import io.meshspan.store.segment.TracePart;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Merges small segments and drops expired ones. Thread-safe. */
final class Compaction {
  /** The number of segments of one hour and level that are merged into one. */
  static final int MERGE_FACTOR = 16;

  /** So long after its end, an hour gets no further segments, even if the clock is corrected. */
  private static final Duration LEFTOVER_AGE = Duration.ofHours(1);

  // Limits of a merged segment; they bound the memory for writing it.
  private static final long MAX_BYTES = 512L << 20;
  private static final long MAX_HEAP_BYTES =
      Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);
  private static final long MAX_SPANS = MAX_HEAP_BYTES / 64; // the index of traces takes that much

  private final AtomicReference<Snapshot> snapshot;
  private final SegmentFiles files;
  private final Retention retention;
  private final Clock clock;
  private final long maxBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Consumer<Throwable> onFailure;
  private final Map<Long, String> unmergeable = new ConcurrentHashMap<>(); // errors by segment
  private volatile boolean isStopped;
  private volatile String error = "";

  /**
   * Creates the compaction of a store.
   *
   * @param maxSegmentBytes the maximum size of a merged segment
   */
  Compaction(
      AtomicReference<Snapshot> snapshot,
      SegmentFiles files,
      Retention retention,
      Clock clock,
      long maxSegmentBytes,
      Consumer<Throwable> onFailure) {
    this.onFailure = onFailure;
    this.snapshot = snapshot;
    this.files = files;
    this.retention = retention;
    this.clock = clock;
    this.maxBytes = Math.min(MAX_BYTES, maxSegmentBytes);
  }

  /** The error of the last run; "" if it succeeded. */
  String error() {
    return error;
  }

  /** The error of a merge that was given up, as long as one of its segments is stored. */
  Optional<String> warning() {
    return unmergeable.values().stream()
        .findFirst()
        .map(cause -> "some segments stay unmerged until a restart, which slows queries: " + cause);
  }

  /** Ends a run after the current merge. */
  void stop() {
    isStopped = true;
  }

  /** Applies retention, then merges segments. Returns immediately if another thread is doing so. */
  void run() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      expire();
      List<Segment> inputs = mergeable();
      while (!inputs.isEmpty() && !isStopped) {
        replace(inputs, List.of(merge(inputs)));
        inputs = mergeable();
      }
      inputs = leftovers(); // of one hour only, so that retention does not wait for all
      if (!inputs.isEmpty() && !isStopped) {
        replace(inputs, List.of(merge(inputs)));
      }
      error = "";
    } catch (IOException | RuntimeException | Error e) {
      onFailure.accept(e);
      error = "segments could not be merged or dropped: " + e;
    } finally {
      lock.unlock();
    }
  }

  /** Drops the segments that exceed retention, oldest first. */
  void expire() {
    lock.lock();
    try {
      Map<Boolean, List<Segment>> byType =
          snapshot.get().segments().stream()
              .collect(Collectors.partitioningBy(Compaction::isOfRecords));
      replace(expired(byType.get(false), retention.bytes()), List.of());
      replace(expired(byType.get(true), LogSpans.shareOf(retention.bytes())), List.of());
    } finally {
      lock.unlock();
    }
  }

  private List<Segment> expired(List<Segment> segments, long maxBytes) {
    Instant oldest = clock.instant().minus(retention.age());
    long[] sizes = segments.stream().mapToLong(files::bytes).toArray();
    long bytes = Arrays.stream(sizes).sum();
    List<Segment> expired = new ArrayList<>();
    for (Segment segment : segments) {
      if (bytes <= maxBytes && !StoreFiles.endOfHour(segment.path()).isBefore(oldest)) {
        break;
      }
      bytes -= sizes[expired.size()];
      expired.add(segment);
    }
    return expired;
  }

  private static boolean isOfRecords(Segment segment) {
    return StoreFiles.isOfRecords(segment.path());
  }

  /** Segments with the same key can be merged. */
  private static String groupOf(Segment segment) {
    return segment.path().getParent()
        + "/"
        + segment.lineage().level()
        + "/"
        + isOfRecords(segment);
  }

  private void replace(List<Segment> replaced, List<Segment> replacements) {
    if (!replaced.isEmpty()) {
      synchronized (snapshot) {
        snapshot.updateAndGet(current -> current.replace(replaced, replacements));
      }
      replaced.forEach(segment -> unmergeable.remove(segment.number()));
      replaced.forEach(files::delete);
    }
  }

  /** The next segments to merge; none if there are too few. */
  private List<Segment> mergeable() {
    Map<String, List<Segment>> groups = new LinkedHashMap<>();
    for (Segment segment : snapshot.get().segments()) {
      if (isMergeable(segment)) {
        List<Segment> group = groups.computeIfAbsent(groupOf(segment), any -> new ArrayList<>());
        group.add(segment);
        if (group.size() == MERGE_FACTOR) {
          return group;
        }
      }
    }
    return List.of();
  }

  /**
   * The unmerged segments of a past hour that has several. At low rates they would be most of a
   * store's segments, and each new trace is looked up in all.
   */
  private List<Segment> leftovers() {
    return snapshot.get().segments().stream()
        .filter(each -> each.lineage().level() == 0 && isMergeable(each))
        .collect(Collectors.groupingBy(Compaction::groupOf, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(ofHour -> ofHour.size() > 1 && isOfPastHour(ofHour.get(0)))
        .findFirst()
        .orElse(List.of());
  }

  private boolean isOfPastHour(Segment segment) {
    return StoreFiles.endOfHour(segment.path()).plus(LEFTOVER_AGE).isBefore(clock.instant());
  }

  private boolean isMergeable(Segment segment) {
    long limit =
        isOfRecords(segment)
            ? Math.min(maxBytes, LogSpans.shareOf(retention.bytes()) / DiskStore.MIN_SEGMENTS)
            : maxBytes;
    return segment.bytes() <= limit / MERGE_FACTOR
        && segment.spans() <= MAX_SPANS / MERGE_FACTOR
        && segment.tablesHeapBytes() <= MAX_HEAP_BYTES / MERGE_FACTOR
        && segment.damagedBlocks().isEmpty() // kept for repair
        && !unmergeable.containsKey(segment.number());
  }

  private Segment merge(List<Segment> inputs) throws IOException {
    try {
      Segment first = inputs.get(0);
      return files.write(
          first.path().getParent(), isOfRecords(first), writer -> merge(inputs, writer));
    } catch (RuntimeException | Error e) {
      // Not an I/O error, so a retry would fail in the same way.
      inputs.forEach(part -> unmergeable.put(part.number(), e.toString()));
      throw e;
    }
  }

  private SegmentLineage merge(List<Segment> inputs, SegmentWriter writer) throws IOException {
    PriorityQueue<Cursor> cursors =
        new PriorityQueue<>(
            Comparator.comparing((Cursor cursor) -> cursor.part.position()).reversed());
    Queue<Segment> unopened = new PriorityQueue<>(Comparator.comparingLong(Compaction::firstStart));
    unopened.addAll(inputs);
    BlockCache cache = new BlockCache();
    Set<TraceId> joinedTraces = new HashSet<>();
    MergeThrottle throttle = new MergeThrottle(() -> urgency(inputs));
    while (hasNext(cursors, unopened, inputs)) {
      Cursor cursor = cursors.poll();
      TraceId id = cursor.part.id();
      List<Span> spans = cursor.part.spans().get();
      Optional<Cursor> next = Cursor.next(cursor.input, cursor.rest, cursor.otherInputs);
      next.ifPresentOrElse(cursors::add, cursor.input::evictTables);
      if (joinedTraces.contains(id)) {
        continue;
      }
      boolean continuesInNextBlock = next.isPresent() && next.get().part.id().equals(id);
      if (continuesInNextBlock || TraceParts.count(cursor.otherInputs, id) > 0) {
        joinedTraces.add(id);
        spans = TraceParts.join(inputs, id, cache, MAX_HEAP_BYTES);
      }
      writer.add(id, spans);
      throttle.onMerged(spans.size());
    }
    if (inputs.stream().anyMatch(each -> !each.damagedBlocks().isEmpty())) {
      throw new IOException("a segment is damaged; it and those beside it are not merged");
    }
    List<Segment> others = new ArrayList<>(snapshot.get().segments());
    others.removeAll(inputs);
    return new SegmentLineage(
        inputs.stream().mapToLong(each -> each.lineage().newTraces()).sum(),
        inputs.get(0).lineage().level() + 1,
        inputs.stream().map(Segment::number).toList(),
        Snapshot.revisedTraces(inputs)
            .filter(id -> others.stream().anyMatch(each -> each.partsOf(id) > 0))
            .toList());
  }

  /**
   * Opens an input only when it may have the next trace: an open one holds its tables and a decoded
   * block.
   */
  private static boolean hasNext(
      Queue<Cursor> cursors, Queue<Segment> unopened, List<Segment> inputs) {
    while (!unopened.isEmpty()
        && (cursors.isEmpty()
            || firstStart(unopened.peek()) <= cursors.peek().part.startEpochNanos())) {
      Segment input = unopened.remove();
      // Not only the overlapping ones: an outdated sidecar must not spoil a segment.
      List<Segment> otherInputs = new ArrayList<>(inputs);
      otherInputs.remove(input);
      Cursor.next(input, input.oldestFirst(), otherInputs).ifPresent(cursors::add);
    }
    return !cursors.isEmpty();
  }

  private static long firstStart(Segment segment) {
    return segment.starts().map(TimeRange::startEpochNanos).orElse(Long.MIN_VALUE);
  }

  /** Reaches 1 when enough segments for another merge have arrived after these inputs. */
  private double urgency(List<Segment> inputs) {
    if (inputs.size() < MERGE_FACTOR && !isStopped) {
      return 0; // leftovers
    }
    long newest = inputs.get(inputs.size() - 1).number();
    long waiting =
        snapshot.get().segments().stream().filter(each -> each.number() > newest).count();
    return isStopped ? 1 : (double) waiting / MERGE_FACTOR;
  }

  /** The current trace part of a segment, and an iterator over the remaining ones. */
  private record Cursor(
      Segment input, TracePart part, Iterator<TracePart> rest, List<Segment> otherInputs) {
    static Optional<Cursor> next(
        Segment input, Iterator<TracePart> rest, List<Segment> otherInputs) {
      return rest.hasNext()
          ? Optional.of(new Cursor(input, rest.next(), rest, otherInputs))
          : Optional.empty();
    }
  }
}
