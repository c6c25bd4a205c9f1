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
  /** In larger traces, a linear search for each id is slower than a hash table. */
  private static final int MAX_SEARCHED_SPANS = 64;

  private final TraceId id;
  private final List<Span.Identity> elsewhere;
  private final TraceBloomFilter filter = new TraceBloomFilter();
  private long number;

  // Only for the writer.
  private LongSet ids; // null while the trace is small enough to search
  private List<Span> pending = List.of();
  private int knownSpans;
  private long idBits; // a Bloom filter of all span ids

  private boolean hasPendingVersions;
  private TracePosition position; // null until it is published

  private volatile State state = State.EMPTY;

  /** Present once spans are hidden, which happens only after the memtable was frozen. */
  private volatile Optional<List<Span>> visibleSpans = Optional.empty();

  /**
   * Creates an empty trace.
   *
   * @param elsewhere its spans in other sources
   */
  MemTableTrace(TraceId id, List<Span.Identity> elsewhere) {
    this.id = id;
    this.elsewhere = List.copyOf(elsewhere);
    this.knownSpans = elsewhere.size();
    elsewhere.forEach(span -> idBits |= bits(span.id()));
  }

  private static long bits(SpanId span) {
    long hash = span.bits() * 0x9E3779B97F4A7C15L;
    return 1L << (hash >>> 58) | 1L << (hash >>> 52);
  }

  /** False if no span here or in another source has this id. */
  private boolean mayHave(SpanId span) {
    if (ids == null && knownSpans > MAX_SEARCHED_SPANS) {
      LongSet all = new LongSet();
      elsewhere.forEach(each -> all.add(each.id().bits()));
      published().forEach(each -> all.add(each.spanId().bits()));
      pending.forEach(each -> all.add(each.spanId().bits()));
      ids = all;
    }
    return ids == null ? (idBits & bits(span)) == bits(span) : ids.contains(span.bits());
  }

  TraceId id() {
    return id;
  }

  /** The Bloom filter of all published spans. */
  TraceBloomFilter filter() {
    return filter;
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
    return knownSpans;
  }

  boolean isNew(Span span) {
    return !mayHave(span.spanId())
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
    idBits |= bits(span.spanId());
    if (ids != null) {
      ids.add(span.spanId().bits());
    }
    if (pending.isEmpty()) {
      pending = new ArrayList<>();
    }
    pending.add(span);
    knownSpans++;
  }

  /** The current spans with the ids of these fragments, here and in other sources. */
  List<Span> withIdsOf(List<Span> fragments, Supplier<List<Span>> inOtherSources) {
    Set<SpanId> known =
        fragments.stream().map(Span::spanId).filter(this::mayHave).collect(Collectors.toSet());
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
    knownSpans -= change.replaced().size();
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
      now = State.EMPTY;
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
    pending = List.of();
    hasPendingVersions = false;
    return size - before;
  }

  /** The position in the memtable's order; empty until it is published. */
  Optional<TracePosition> position() {
    return Optional.ofNullable(position);
  }

  void setPosition(TracePosition at) {
    position = at;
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

  boolean matches(TraceFilter wanted) {
    for (Span span : visible()) {
      if (wanted.range().contains(span.startEpochNanos()) && wanted.predicate().test(span)) {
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
    State now = state;
    Span[] sorted = Arrays.copyOf(now.spans, now.size);
    Arrays.sort(sorted, Trace.BY_START);
    return List.of(sorted);
  }

  TracePart part() {
    return new TracePart(id, startEpochNanos(), this::spans);
  }

  /** A published state. The first {@code size} elements of the array never change. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record State(Span[] spans, int size, long earliestStart, long latestStart) {
    static final State EMPTY = new State(new Span[0], 0, Long.MAX_VALUE, 0);
  }
}
