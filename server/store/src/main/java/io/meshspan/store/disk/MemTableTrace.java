package io.meshspan.store.disk;

import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.bytes.LongSet;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.TracePart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The spans of a trace in a memtable. One writer at a time, many readers. */
final class MemTableTrace {
  /** In larger traces, a linear search for each parent is slower than a map. */
  private static final int MAX_SEARCHED_SPANS = 64;

  private final TraceId id;
  private final List<Span.Identity> elsewhere;
  private final TraceBloomFilter texts = new TraceBloomFilter();
  private long number;

  // Only for the writer.
  private final LongSet ids = new LongSet();
  private final List<Span> pending = new ArrayList<>(0);
  private int repeatedIds;
  private boolean hasPendingVersions;
  private Optional<TracePosition> position = Optional.empty();

  private volatile State state = new State(new Span[4], 0, Long.MAX_VALUE, 0);

  /** Present once spans are hidden, which happens only after the memtable was frozen. */
  private volatile Optional<List<Span>> visibleSpans = Optional.empty();

  /**
   * Creates an empty trace.
   *
   * @param elsewhere its spans in other sources
   */
  MemTableTrace(TraceId id, List<Span> elsewhere) {
    this.id = id;
    this.elsewhere = elsewhere.stream().map(Span::identity).toList();
    for (Span span : elsewhere) {
      registerId(span);
    }
  }

  private void registerId(Span span) {
    if (!ids.add(span.spanId().bits())) {
      repeatedIds++;
    }
  }

  TraceId id() {
    return id;
  }

  /** The Bloom filter of the string attributes of all published spans. */
  TraceBloomFilter texts() {
    return texts;
  }

  boolean isEmpty() {
    return state.size == 0;
  }

  /** The trace's sequence number in its memtable, from 0. */
  long number() {
    return number;
  }

  /** Set before the memtable publishes the trace. */
  void setNumber(long before) {
    number = before;
  }

  /** The number of spans that other sources had when this trace was opened. */
  int spansElsewhere() {
    return elsewhere.size();
  }

  /** The number of published, pending and other sources' spans. */
  int knownSpans() {
    return ids.size() + repeatedIds;
  }

  boolean isNew(Span span) {
    return !ids.contains(span.spanId().bits())
        || !(contains(pending, span)
            || contains(published(), span)
            || elsewhere.contains(span.identity()));
  }

  private static boolean contains(List<Span> spans, Span span) {
    for (Span each : spans) {
      if (each.spanId().equals(span.spanId()) && each.identity().equals(span.identity())) {
        return true;
      }
    }
    return false;
  }

  /** Adds a span, which readers see after {@link #publish}. */
  void add(Span span) {
    registerId(span);
    pending.add(span);
  }

  /** The current spans with the ids of these fragments, here and in other sources. */
  List<Span> withIdsOf(List<Span> fragments, Supplier<List<Span>> inOtherSources) {
    Set<SpanId> known =
        fragments.stream()
            .map(Span::spanId)
            .filter(span -> ids.contains(span.bits()))
            .collect(Collectors.toSet());
    if (known.isEmpty()) {
      return List.of();
    }
    List<Span> spans = new ArrayList<>(published());
    spans.addAll(pending);
    if (elsewhere.stream().anyMatch(span -> known.contains(span.id()))) {
      spans.addAll(inOtherSources.get());
    }
    spans.removeIf(span -> !known.contains(span.spanId()));
    SpanVersions.removeReplaced(spans);
    return spans;
  }

  /** Applies a change, which readers see after {@link #publish}. */
  void apply(FragmentMerger.Change change) {
    hasPendingVersions |= !change.replaced().isEmpty();
    change.written().forEach(this::add);
    repeatedIds -= change.replaced().size();
  }

  /**
   * Publishes the pending spans, including those left by an attempt that ran out of memory. Returns
   * the growth of the trace in this memtable.
   */
  int publish() {
    if (pending.isEmpty()) {
      return 0;
    }
    int before = state.size;
    State now = state;
    List<Span> appended = pending;
    if (hasPendingVersions) {
      appended = new ArrayList<>(published());
      appended.addAll(pending);
      SpanVersions.removeReplaced(appended);
      now = new State(new Span[0], 0, Long.MAX_VALUE, 0);
    }
    int added = appended.size();
    Span[] spans = now.spans;
    if (now.size + added > spans.length) {
      spans = Arrays.copyOf(spans, Math.max(now.size + added, spans.length * 2));
    }
    long earliest = now.earliestStart;
    long latest = now.latestStart;
    int size = now.size;
    for (Span span : appended) {
      spans[size++] = span;
      earliest = Math.min(earliest, span.startEpochNanos());
      latest = Math.max(latest, span.startEpochNanos());
    }
    state = new State(spans, size, earliest, latest);
    pending.clear();
    hasPendingVersions = false;
    return size - before;
  }

  /** The position in the memtable's order; empty until it is published. */
  Optional<TracePosition> position() {
    return position;
  }

  void setPosition(TracePosition at) {
    position = Optional.of(at);
  }

  long startEpochNanos() {
    return state.earliestStart;
  }

  boolean mayHaveSpanIn(TimeRange range) {
    State now = state;
    return now.latestStart >= range.startEpochNanos() && now.earliestStart <= range.endEpochNanos();
  }

  /** In the order of their arrival. */
  private List<Span> published() {
    State now = state;
    return Arrays.asList(now.spans).subList(0, now.size);
  }

  /** The published spans that are not hidden. */
  List<Span> visible() {
    Optional<List<Span>> rest = visibleSpans;
    return rest.isPresent() ? rest.get() : published();
  }

  /** Replaces the set of hidden spans. The bits are indexes into {@link #spans}. */
  void hide(BitSet hidden) {
    List<Span> all = spans();
    visibleSpans =
        hidden.isEmpty()
            ? Optional.empty()
            : Optional.of(
                IntStream.range(0, all.size())
                    .filter(i -> !hidden.get(i))
                    .mapToObj(all::get)
                    .toList());
  }

  boolean matches(TraceFilter filter) {
    for (Span span : visible()) {
      if (filter.range().contains(span.startEpochNanos()) && filter.predicate().test(span)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Reports a call for each span that starts in the range and has a parent.
   *
   * @param known receives calls whose caller is known
   * @param unresolved receives all others
   */
  Next calls(TimeRange range, ServiceCallObserver known, CallerLookup unresolved) {
    List<Span> spans = visible();
    boolean isSimple = elsewhere.isEmpty() && spans.size() <= MAX_SEARCHED_SPANS;
    for (Span span : spans) {
      if (span.parent().isPresent() && range.contains(span.startEpochNanos())) {
        Span parent = isSimple ? findUnique(spans, span.parent().get()) : null;
        Next next =
            parent == null
                ? unresolved.reportCalls(id, span.parent().get(), span.resource())
                : known.accept(known.nameOf(parent.resource()), known.nameOf(span.resource()));
        if (next == Next.STOP) {
          return Next.STOP;
        }
      }
    }
    return Next.CONTINUE;
  }

  /** Null unless exactly one span has this id. */
  private static Span findUnique(List<Span> spans, SpanId id) {
    Span found = null;
    for (Span span : spans) {
      if (span.spanId().bits() == id.bits()) {
        if (found != null) {
          return null;
        }
        found = span;
      }
    }
    return found;
  }

  Next observe(SpanProjection projection, SpanObserver observer) {
    for (Span span : visible()) {
      if (projection.matches(span)
          && observer.accept(SpanCursor.of(span, projection.keys())) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  /** In the order of their start. */
  List<Span> spans() {
    return published().stream().sorted(Trace.BY_START).toList();
  }

  TracePart part() {
    return new TracePart(id, startEpochNanos(), this::spans);
  }

  /** A published state. The first {@code size} elements of the array never change. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record State(Span[] spans, int size, long earliestStart, long latestStart) {}
}
