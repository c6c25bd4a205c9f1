package io.meshspan.store.disk;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.Segment.ServiceOperation;
import io.meshspan.store.segment.TracePart;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The in-memory table of spans that are in the log but not yet in a segment. One writer at a time.
 * Readers take no lock, and a batch changes each trace atomically for them.
 */
final class MemTable implements TraceSource {
  /** The heap usage of remembering the identity of a span in another source. */
  private static final long IDENTITY_BYTES = 64;

  private final ConcurrentSkipListMap<TracePosition, MemTableTrace> newestFirst =
      new ConcurrentSkipListMap<>();
  private final Map<TraceId, MemTableTrace> byId = new ConcurrentHashMap<>();
  private final MemTableOperations operations = new MemTableOperations();
  private final MemTableRollups rollups = new MemTableRollups();
  private final MemTableIndex index = new MemTableIndex();
  private final int spansPerTrace;

  /** Traces of other sources whose incoming spans were all duplicates or over the limit. */
  private final Map<TraceId, MemTableTrace> emptyTraces = new HashMap<>();

  /** The traces in which this memtable replaces a span of another source. */
  private final Set<TraceId> revisedTraces = new LinkedHashSet<>();

  private final Map<TraceId, Integer> hiddenSpans = new ConcurrentHashMap<>();

  private volatile boolean hasReplacedSpans;
  private Resource lastResource;
  private volatile long spans;
  private volatile long traces;
  private volatile long newTraces;
  private long heapBytes;

  MemTable(int spansPerTrace) {
    this.spansPerTrace = spansPerTrace;
  }

  /** Adds a batch, skipping spans that are already here or in another source. */
  AppendOutcome.Stored append(List<Span> batch, Collection<? extends TraceSource> otherSources) {
    try {
      return appendByTrace(batch, otherSources);
    } catch (RuntimeException | Error e) { // such as an OutOfMemoryError, after some of the spans
      rollups.discard();
      throw e;
    }
  }

  private AppendOutcome.Stored appendByTrace(
      List<Span> batch, Collection<? extends TraceSource> otherSources) {
    Map<TraceId, List<Span>> byTrace =
        batch.stream().collect(groupingBy(Span::traceId, LinkedHashMap::new, toList()));
    List<Span> added = new ArrayList<>(batch.size());
    int rejected = 0;
    FragmentMerger merger = new FragmentMerger();
    BlockCache cache = new BlockCache();
    List<TraceSource> holders =
        TraceParts.withAnyOf(
            otherSources,
            byTrace.keySet().stream().filter(id -> !byId.containsKey(id)).toArray(TraceId[]::new));
    for (Map.Entry<TraceId, List<Span>> entry : byTrace.entrySet()) {
      MemTableTrace known = byId.get(entry.getKey());
      MemTableTrace trace = known == null ? openTrace(entry.getKey(), holders, cache) : known;
      List<Span> fragments = new ArrayList<>(0);
      for (Span span : entry.getValue()) {
        if (span.fragment().isPresent()) {
          fragments.add(span);
        } else if (trace.isNew(span)) {
          if (trace.knownSpans() < spansPerTrace) {
            index.add(span, trace.filter());
            trace.add(span);
            account(span);
            added.add(span);
          } else {
            rejected++;
          }
        }
      }
      if (fragments.isEmpty()) {
        publish(trace);
      } else {
        mergeAndPublish(trace, fragments, merger, otherSources);
      }
    }
    rollups.add(added);
    return AppendOutcome.Stored.of(merger, batch.size(), added.size(), rejected);
  }

  private void mergeAndPublish(
      MemTableTrace trace,
      List<Span> fragments,
      FragmentMerger merger,
      Collection<? extends TraceSource> otherSources) {
    rollups.discard();
    List<Span> stored = trace.withIdsOf(fragments, () -> TraceParts.join(otherSources, trace.id()));
    FragmentMerger.Change change =
        merger.merge(stored, fragments, spansPerTrace - trace.knownSpans());
    change.written().forEach(span -> index.add(span, trace.filter()));
    trace.apply(change);
    change.written().forEach(this::account);
    if (!change.replaced().isEmpty()) {
      hasReplacedSpans = true;
    }
    long expected = spans + change.written().size() - change.replaced().size();
    publish(trace);
    if (spans > expected) { // a replaced span is in another source
      revisedTraces.add(trace.id());
      TraceParts.hideReplaced(
          Stream.<TraceSource>concat(Stream.of(this), otherSources.stream()).toList(), trace.id());
    }
  }

  private MemTableTrace openTrace(
      TraceId id, Collection<? extends TraceSource> otherSources, BlockCache cache) {
    MemTableTrace empty = emptyTraces.get(id);
    if (empty != null) {
      return empty;
    }
    List<Span.Identity> spansElsewhere = new ArrayList<>(0);
    for (TraceSource source : otherSources) {
      source.identitiesOf(id, cache, spansElsewhere::add);
    }
    MemTableTrace trace = new MemTableTrace(id, spansElsewhere);
    if (!spansElsewhere.isEmpty()) {
      emptyTraces.put(id, trace);
      heapBytes += spansElsewhere.size() * IDENTITY_BYTES;
    }
    return trace;
  }

  @SuppressWarnings("ReferenceEquality") // Only the same object takes no additional memory.
  private void account(Span span) {
    heapBytes += SpanHeapUsage.of(span);
    if (span.resource() == lastResource) {
      heapBytes -= SpanHeapUsage.ofShared(span);
    }
    lastResource = span.resource();
    operations.add(span);
  }

  /**
   * Makes a trace's pending spans visible. After an OutOfMemoryError, the trace's next batch
   * repeats this.
   */
  private void publish(MemTableTrace trace) {
    long before = spans;
    long begun = newTraces;
    spans = before + trace.publish();
    if (trace.isEmpty()) {
      return;
    }
    Optional<TracePosition> old = trace.position();
    TracePosition position = new TracePosition(trace.startEpochNanos(), trace.id());
    if (old.isEmpty()) {
      trace.setNumber(traces);
      byId.put(trace.id(), trace);
      emptyTraces.remove(trace.id());
    }
    if (!old.equals(Optional.of(position))) {
      newestFirst.put(position, trace);
      trace.setPosition(position);
      // The old position is removed last: a concurrent scan may see a trace twice, but never misses
      // it.
      old.ifPresent(newestFirst::remove);
    }
    if (old.isEmpty()) {
      traces = trace.number() + 1;
      newTraces = begun + (trace.spansElsewhere() == 0 ? 1 : 0);
    }
  }

  /** The number of spans that are not hidden. */
  long spans() {
    return spans - hiddenSpans.values().stream().mapToLong(Integer::longValue).sum();
  }

  /** Whether it has no spans, not even hidden ones. */
  boolean isEmpty() {
    return spans == 0;
  }

  /** Whether a trace of this memtable was in no other source when its first span arrived here. */
  boolean beganHere(TraceId id) {
    return byId.get(id).spansElsewhere() == 0;
  }

  /** The traces that began in another source. */
  List<TraceId> continuedTraces() {
    return byId.values().stream()
        .filter(each -> each.spansElsewhere() > 0)
        .map(MemTableTrace::id)
        .toList();
  }

  /** Must be called only after the memtable is frozen. */
  List<TraceId> revisedTraces() {
    return List.copyOf(revisedTraces);
  }

  @Override
  public void hide(TraceId id, BitSet hidden) {
    if (hiddenSpans.remove(id) != null || !hidden.isEmpty()) {
      byId.get(id).hide(hidden);
    }
    if (!hidden.isEmpty()) {
      rollups.discard();
      hiddenSpans.put(id, hidden.cardinality());
      hasReplacedSpans = true;
    }
  }

  @Override
  public Set<TraceId> tracesWithHiddenSpans() {
    return hiddenSpans.keySet();
  }

  /** The number of traces that were in no other source when their first span arrived here. */
  long newTraces() {
    return newTraces;
  }

  /** The earliest start of a trace, in nanoseconds since 1970. */
  OptionalLong earliestStart() {
    Map.Entry<TracePosition, MemTableTrace> last = newestFirst.lastEntry();
    return last == null ? OptionalLong.empty() : OptionalLong.of(last.getKey().startEpochNanos());
  }

  /** The estimated heap usage in bytes; only for the writer. */
  long heapBytes() {
    return heapBytes;
  }

  Set<ServiceOperation> operations() {
    if (!hasReplacedSpans) {
      return operations.toSet();
    }
    // Recomputed: a replaced version of a span may have had another name, kind or service.
    MemTableOperations current = new MemTableOperations();
    forEachSpan(TimeRange.ALWAYS, current::add);
    return current.toSet();
  }

  @Override
  public int partsOf(TraceId id) {
    return byId.containsKey(id) ? 1 : 0;
  }

  @Override
  public List<Span> spansOf(TraceId id) {
    MemTableTrace trace = byId.get(id);
    return trace == null ? List.of() : trace.spans();
  }

  @Override
  public void identitiesOf(TraceId id, BlockCache cache, Consumer<Span.Identity> to) {
    MemTableTrace trace = byId.get(id);
    if (trace != null) {
      trace.visible().forEach(span -> to.accept(span.identity()));
    }
  }

  @Override
  public void resourcesOf(TraceId id, BlockCache cache, BiConsumer<SpanId, Resource> to) {
    MemTableTrace trace = byId.get(id);
    if (trace != null) {
      trace.visible().forEach(span -> to.accept(span.spanId(), span.resource()));
    }
  }

  @Override
  public Iterator<TracePart> newestFirst(
      TraceFilter filter, Predicate<TraceId> isElsewhere, BooleanSupplier shouldContinue) {
    TracePosition newest =
        new TracePosition(
            filter.range().endEpochNanos(), new TraceId(Long.MIN_VALUE, Long.MIN_VALUE));
    // Skips traces added from now on: the scan may have visited them in other sources.
    long begun = traces;
    Predicate<TraceBloomFilter> required = index.requiredBy(filter.predicate());
    Predicate<TraceBloomFilter> mayHaveRelative =
        index.requiredBy(
            MergingScan.relativeOf(filter.predicate()).orElse(SpanPredicate.anything()));
    return new MemTableScan(
        newestFirst.tailMap(newest).values().iterator(),
        trace ->
            trace.number() < begun
                && required.test(trace.filter())
                && trace.mayHaveSpanIn(filter.range())
                && (mayHaveRelative.test(trace.filter()) || isElsewhere.test(trace.id()))
                && trace.matches(filter),
        shouldContinue);
  }

  /** The traces in segment order: by start, then by descending id. */
  Collection<MemTableTrace> oldestFirst() {
    return newestFirst.descendingMap().values();
  }

  List<IncomingLink> linksTo(Set<TraceId> ids) {
    List<IncomingLink> found = new ArrayList<>();
    forEachSpan(TimeRange.ALWAYS, span -> found.addAll(IncomingLink.of(span, ids)));
    return found;
  }

  Next observe(SpanProjection projection, SpanObserver observer) {
    for (MemTableTrace trace : byId.values()) {
      if (trace.mayHaveSpanIn(projection.range())
          && (observer.onIdle() == Next.STOP || trace.observe(projection, observer) == Next.STOP)) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  Next calls(TimeRange range, ServiceCallObserver known, CallerLookup unresolved) {
    for (MemTableTrace trace : byId.values()) {
      if (trace.mayHaveSpanIn(range) && trace.calls(range, known, unresolved) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  void addKeys(TimeRange range, Set<AttributeKey> to) {
    forEachSpan(range, span -> AttributeKey.addAllOf(span, to));
  }

  Optional<MemTableRollups.State> rollups() {
    return rollups.state();
  }

  void rollUp(TimeRange range, SpanRollups into) {
    forEachSpan(range, into::add);
  }

  private void forEachSpan(TimeRange range, Consumer<Span> to) {
    for (MemTableTrace trace : byId.values()) {
      if (trace.mayHaveSpanIn(range)) {
        trace.visible().stream().filter(span -> range.contains(span.startEpochNanos())).forEach(to);
      }
    }
  }
}
