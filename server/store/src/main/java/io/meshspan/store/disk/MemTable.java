package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SeriesExtent;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.memtable.ChunkPool;
import io.meshspan.store.memtable.Row;
import io.meshspan.store.memtable.RowScan;
import io.meshspan.store.memtable.SpanRows;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.Segment.ServiceOperation;
import io.meshspan.store.segment.TracePart;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The spans that are in the log but not yet in a segment. One writer at a time, many readers. */
final class MemTable implements TraceSource {
  private final ChunkPool pool;
  private final SpanRows rows;
  private final KnownSpans known;
  private final int spansPerTrace;

  /** The traces in which this memtable replaces a span of another source. */
  private final Set<TraceId> revisedTraces = new LinkedHashSet<>();

  private final Set<TraceId> withHiddenSpans = ConcurrentHashMap.newKeySet();

  /** One for each running query, and one for the store until the flush. */
  private final AtomicInteger references = new AtomicInteger(1);

  private long writtenSpans;
  private long writtenTraces;
  private long writtenRecords;
  private volatile long spansWithoutRecords;
  private volatile long spans;
  private volatile long newTraces;

  MemTable(int spansPerTrace, ChunkPool pool) {
    this.spansPerTrace = spansPerTrace;
    this.pool = pool;
    rows = new SpanRows(pool);
    known = new KnownSpans(rows);
  }

  /** An empty memtable of the same store. */
  MemTable successor() {
    return new MemTable(spansPerTrace, pool);
  }

  /** Keeps the rows readable until {@link #release}. Returns false if they are recycled already. */
  boolean tryRetain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  void release() {
    if (references.decrementAndGet() == 0) {
      rows.recycle();
    }
  }

  /** Adds a batch, skipping spans that are already here or in another source. */
  AppendOutcome.Stored append(List<Span> batch, Collection<? extends TraceSource> otherSources) {
    known.lookUp(batch, otherSources);
    Map<TraceId, List<Span>> fragments = new LinkedHashMap<>();
    FragmentMerger merger = new FragmentMerger();
    int added = 0;
    int rejected = 0;
    try {
      for (Span span : batch) {
        if (span.fragment().isPresent()) {
          fragments.computeIfAbsent(span.traceId(), any -> new ArrayList<>()).add(span);
        } else if (!known.contains(span)) {
          if (known.countOf(span.traceId(), LogSpans.isLog(span)) < spansPerTrace) {
            add(span);
            added++;
          } else {
            rejected++;
          }
        }
      }
      fragments.forEach((id, ofTrace) -> merge(id, ofTrace, merger, otherSources));
    } finally {
      publish(); // also after an OutOfMemoryError: a retry takes the added spans for duplicates
    }
    return AppendOutcome.Stored.of(merger, batch.size(), added, rejected);
  }

  private void add(Span span, int... replacedRows) {
    boolean isLog = LogSpans.isLog(span);
    boolean isFirst = !isLog && known.countOf(span.traceId(), false) == 0;
    known.onAdding(span);
    rows.add(span, replacedRows);
    writtenRecords += isLog ? 1 - replacedRows.length : 0;
    writtenSpans += 1 - replacedRows.length;
    writtenTraces += isFirst ? 1 : 0;
  }

  private void publish() {
    rows.publish();
    spans = writtenSpans;
    spansWithoutRecords = writtenSpans - writtenRecords;
    newTraces = writtenTraces;
  }

  private void merge(
      TraceId id,
      List<Span> fragments,
      FragmentMerger merger,
      Collection<? extends TraceSource> otherSources) {
    Set<SpanId> ids =
        fragments.stream().filter(known::mayHaveIdOf).map(Span::spanId).collect(Collectors.toSet());
    Row row = rows.written();
    Map<SpanId, List<Integer>> rowsById = new HashMap<>();
    List<Span> stored = new ArrayList<>();
    for (int each : ids.isEmpty() ? new int[0] : row.rowsOf(id)) {
      if (ids.contains(row.at(each).spanId())) {
        rowsById.computeIfAbsent(row.spanId(), any -> new ArrayList<>()).add(each);
        stored.add(row.span());
      }
    }
    if (!ids.isEmpty() && known.elsewhere(id).stream().anyMatch(span -> ids.contains(span.id()))) {
      TraceParts.join(otherSources, id).stream()
          .filter(span -> ids.contains(span.spanId()))
          .forEach(stored::add);
      SpanVersions.removeReplaced(stored);
    }

    FragmentMerger.Change change =
        merger.merge(
            stored, fragments, spansPerTrace - known.countOf(id, LogSpans.isLog(fragments.get(0))));
    long expected = writtenSpans + change.written().size() - change.replaced().size();
    for (Span span : change.written()) {
      add(span, earlierVersions(span, rowsById.getOrDefault(span.spanId(), List.of())));
    }
    known.onReplaced(id, change.replaced().size());
    if (writtenSpans > expected) { // a replaced span is in another source
      revisedTraces.add(id);
      publish();
      TraceParts.hideReplaced(
          Stream.<TraceSource>concat(Stream.of(this), otherSources.stream()).toList(), id);
    }
  }

  private int[] earlierVersions(Span span, List<Integer> rowsWithItsId) {
    if (!SpanFragment.isMerged(span)) {
      return new int[0];
    }
    Predicate<Span> isReplaced = SpanVersions.replacedIn(List.of(span));
    Row row = rows.written();
    return rowsWithItsId.stream()
        .mapToInt(Integer::intValue)
        .filter(each -> isReplaced.test(row.at(each).span()))
        .toArray();
  }

  /** The number of spans that are not hidden, including log records. */
  long spans() {
    return spans - rows.hiddenCount();
  }

  long spansWithoutRecords() {
    return spansWithoutRecords - rows.hiddenCount();
  }

  /** Whether a trace of this memtable was in no other source when its first span arrived here. */
  boolean beganHere(TraceId id) {
    return known.beganHere(id);
  }

  /** The traces that began in another source. */
  List<TraceId> continuedTraces() {
    return known.continuedTraces();
  }

  /** Must be called only after the memtable is frozen. */
  List<TraceId> revisedTraces() {
    return List.copyOf(revisedTraces);
  }

  @Override
  public void hide(TraceId id, BitSet hidden) {
    if (withHiddenSpans.remove(id) || !hidden.isEmpty()) {
      rows.hide(id, hidden);
    }
    if (!hidden.isEmpty()) {
      withHiddenSpans.add(id);
    }
  }

  @Override
  public Set<TraceId> tracesWithHiddenSpans() {
    return withHiddenSpans;
  }

  /** The number of traces that were in no other source when their first span arrived here. */
  long newTraces() {
    return newTraces;
  }

  /** The earliest start of a trace, in nanoseconds since 1970. */
  OptionalLong earliestStart() {
    LongSummaryStatistics starts = new LongSummaryStatistics();
    rows.published().forEachIn(TimeRange.ALWAYS, row -> starts.accept(row.startEpochNanos()));
    return starts.getCount() == 0 ? OptionalLong.empty() : OptionalLong.of(starts.getMin());
  }

  /** The estimated heap usage in bytes; only for the writer. */
  long heapBytes() {
    return rows.bytes() + known.heapBytes();
  }

  Set<ServiceOperation> operations() {
    Set<ServiceOperation> all = new HashSet<>();
    rows.published()
        .forEachIn(
            TimeRange.ALWAYS,
            row ->
                all.add(
                    new ServiceOperation(
                        row.resource().service(), new Operation(row.name(), row.kind()))));
    return all;
  }

  @Override
  public int partsOf(TraceId id) {
    return rows.countOf(id) > 0 ? 1 : 0;
  }

  @Override
  public List<Span> spansOf(TraceId id) {
    return rows.published().spansOf(id);
  }

  @Override
  public void identitiesOf(TraceId id, BlockCache cache, Consumer<Span.Identity> to) {
    rows.published().forEachOf(id, row -> to.accept(row.identity()));
  }

  @Override
  public void resourcesOf(TraceId id, BlockCache cache, BiConsumer<SpanId, Resource> to) {
    rows.published().forEachOf(id, row -> to.accept(row.spanId(), row.resource()));
  }

  @Override
  public Iterator<TracePart> newestFirst(
      TraceFilter filter, Predicate<TraceId> isElsewhere, BooleanSupplier shouldContinue) {
    SpanPredicate relative =
        MergingScan.relativeOf(filter.predicate()).orElse(SpanPredicate.anything());
    return new RowScan(rows, filter, relative, isElsewhere, shouldContinue);
  }

  /** Must be called only after the memtable is frozen. */
  List<TraceId> oldestFirst(boolean ofRecords) {
    return RowScan.oldestFirst(rows, ofRecords);
  }

  List<IncomingLink> linksTo(Set<TraceId> ids) {
    List<IncomingLink> found = new ArrayList<>();
    rows.published()
        .forEachIn(
            TimeRange.ALWAYS,
            row -> {
              if (row.hasLinks()) {
                found.addAll(IncomingLink.of(row.span(), ids));
              }
            });
    return found;
  }

  Next observe(SpanProjection projection, SpanObserver observer) {
    return rows.published().observe(projection, observer);
  }

  /** Reports a call for each span that starts in the range and has a parent. */
  Next calls(TimeRange range, CallerLookup callers) {
    Row row = rows.published();
    for (int trace = 0; trace < rows.traceCount(); trace++) {
      for (int each : row.rowsOf(trace)) {
        Optional<SpanId> parent = row.at(each).parent();
        if (parent.isPresent()
            && row.isVisibleIn(range)
            && callers.reportCalls(row.traceId(), parent.get(), row.resource()) == Next.STOP) {
          return Next.STOP;
        }
      }
    }
    return Next.CONTINUE;
  }

  void addKeys(TimeRange range, Set<AttributeKey> to) {
    rows.published().forEachIn(range, row -> AttributeKey.addAllOf(row.span(), to));
  }

  Collection<SeriesExtent> extents(TimeRange range, List<String> keys) {
    Map<SeriesKey, SeriesExtent> extents = new HashMap<>();
    rows.published()
        .forEachIn(
            range,
            row -> {
              long start = row.startEpochNanos();
              SeriesExtent one =
                  new SeriesExtent(row.series(), row.mayHaveAny(keys), start, start, 1);
              extents.merge(one.series(), one, SeriesExtent::plus);
            });
    return extents.values();
  }

  void rollUp(TimeRange range, SpanRollups into) {
    rows.published()
        .forEachIn(
            range,
            row ->
                into.add(
                    new SpanRollups.Key(
                        row.resource().service(), row.name(), row.kind(), row.status()),
                    row.startEpochNanos(),
                    row.durationNanos()));
  }
}
