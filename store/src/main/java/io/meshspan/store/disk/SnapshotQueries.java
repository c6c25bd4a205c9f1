package io.meshspan.store.disk;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.CallObserver;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.Segment.ServiceOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Answers queries from a store's current snapshot. */
abstract class SnapshotQueries implements SpanStore {
  abstract Snapshot snapshot();

  @Override
  public Optional<Trace> trace(TraceId id) {
    List<Span> spans = TraceParts.join(snapshot().sources(), id);
    return spans.isEmpty() ? Optional.empty() : Optional.of(new Trace(id, spans));
  }

  @Override
  public boolean contains(TraceId id) {
    return snapshot().sources().stream().anyMatch(source -> source.partsOf(id) > 0);
  }

  @Override
  public OptionalLong earliestStart() {
    Snapshot now = snapshot();
    return LongStream.concat(
            now.memTables().stream().flatMapToLong(memTable -> memTable.earliestStart().stream()),
            now.segments().stream()
                .flatMap(segment -> segment.starts().stream())
                .mapToLong(TimeRange::startEpochNanos))
        .min();
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    MergingScan.run(snapshot(), filter, visitor);
  }

  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    Snapshot now = snapshot();
    for (MemTable memTable : now.memTables()) {
      if (memTable.observe(projection, observer) == TraceVisitor.Next.STOP) {
        return;
      }
    }
    for (Segment segment : now.segments()) {
      if (segment.observe(projection, observer) == TraceVisitor.Next.STOP) {
        return;
      }
    }
  }

  @Override
  public void calls(TimeRange range, CallObserver observer) {
    Snapshot now = snapshot();
    CallerLookup callers = new CallerLookup(now.sources(), observer);
    for (MemTable memTable : now.memTables()) {
      if (memTable.calls(range, observer, callers) == TraceVisitor.Next.STOP) {
        return;
      }
    }
    for (Segment segment : now.segments()) {
      if (segment.calls(range, observer, callers) == TraceVisitor.Next.STOP) {
        return;
      }
    }
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    Snapshot now = snapshot();
    Set<AttributeKey> keys = new HashSet<>();
    now.memTables().forEach(memTable -> memTable.addKeys(range, keys));
    now.segments().stream()
        .filter(segment -> segment.starts().map(range::overlaps).orElse(false))
        .forEach(segment -> segment.addKeys(range, keys));
    return keys;
  }

  private Set<ServiceOperation> allOperations() {
    Snapshot now = snapshot();
    Set<ServiceOperation> all = new HashSet<>();
    now.memTables().forEach(memTable -> all.addAll(memTable.operations()));
    now.segments().forEach(segment -> all.addAll(segment.operations()));
    return all;
  }

  @Override
  public List<String> services() {
    return allOperations().stream().map(ServiceOperation::service).distinct().sorted().toList();
  }

  @Override
  public List<Operation> operations(String service) {
    return allOperations().stream()
        .filter(each -> each.service().equals(service))
        .map(ServiceOperation::operation)
        .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::kind))
        .toList();
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    Snapshot now = snapshot();
    Set<IncomingLink> all = new LinkedHashSet<>();
    now.memTables().forEach(memTable -> all.addAll(memTable.linksTo(ids)));
    now.segments().forEach(segment -> all.addAll(segment.linksTo(ids)));
    return List.copyOf(all);
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return rollups(range, Segment::rollups);
  }

  @Override
  public List<SpanRollup> rollupsByName(TimeRange range, Predicate<String> names) {
    List<SpanRollup> all = rollups(range, Segment::rollupsByName);
    Map<String, Boolean> isAccepted = new HashMap<>();
    all.removeIf(each -> !isAccepted.computeIfAbsent(each.name(), names::test));
    return all;
  }

  private List<SpanRollup> rollups(
      TimeRange range, Function<Segment, Optional<List<SpanRollup>>> stored) {
    Snapshot now = snapshot();
    List<SpanRollup> all = new ArrayList<>();
    for (MemTable memTable : now.memTables()) {
      memTable
          .rollups()
          .ifPresentOrElse(
              state ->
                  addRollups(
                      memTable::rollUp,
                      () -> Optional.of(state.sums()),
                      state.starts(),
                      range,
                      all),
              () -> addBySpans(memTable::rollUp, range, all));
    }
    for (Segment segment : now.segments()) {
      segment
          .starts()
          .ifPresent(
              starts ->
                  addRollups(segment::rollUp, () -> stored.apply(segment), starts, range, all));
    }
    return all;
  }

  /** Uses a source's roll-ups for complete minutes, and its spans for the ends of the range. */
  private static void addRollups(
      BiConsumer<TimeRange, SpanRollups> rollUp,
      Supplier<Optional<List<SpanRollup>>> stored,
      TimeRange starts,
      TimeRange range,
      List<SpanRollup> to) {
    if (starts.endEpochNanos() < range.startEpochNanos()
        || starts.startEpochNanos() > range.endEpochNanos()) {
      return;
    }
    long from = Math.max(starts.startEpochNanos(), range.startEpochNanos());
    long last = Math.min(starts.endEpochNanos(), range.endEpochNanos());
    boolean coversStart = range.startEpochNanos() <= starts.startEpochNanos();
    boolean coversEnd = range.endEpochNanos() >= starts.endEpochNanos();
    long firstMinute = coversStart ? SpanRollup.minuteOf(from) : SpanRollup.minuteOf(from - 1) + 1;
    long lastMinute = coversEnd ? SpanRollup.minuteOf(last) : SpanRollup.minuteOf(last + 1) - 1;
    Optional<List<SpanRollup>> minutes =
        firstMinute <= lastMinute ? stored.get() : Optional.empty();
    if (minutes.isEmpty()) {
      addBySpans(rollUp, new TimeRange(from, last), to);
      return;
    }
    for (SpanRollup rollup : minutes.get()) {
      if (rollup.epochMinute() >= firstMinute && rollup.epochMinute() <= lastMinute) {
        to.add(rollup);
      }
    }
    long endBefore = firstMinute * SpanRollup.MINUTE_NANOS;
    if (!coversStart && endBefore >= from) {
      addBySpans(rollUp, new TimeRange(from, endBefore), to);
    }
    long startAfter = (lastMinute + 1) * SpanRollup.MINUTE_NANOS + 1;
    if (!coversEnd && startAfter <= last) {
      addBySpans(rollUp, new TimeRange(startAfter, last), to);
    }
  }

  private static void addBySpans(
      BiConsumer<TimeRange, SpanRollups> rollUp, TimeRange range, List<SpanRollup> to) {
    SpanRollups sums = new SpanRollups();
    rollUp.accept(range, sums);
    to.addAll(sums.toList());
  }
}
