package io.meshspan.store;

import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The reference model for store tests: every query scans all spans. */
public final class NaiveStore implements SpanStore {
  static final Comparator<Trace> NEWEST_FIRST =
      Comparator.comparingLong(Trace::startEpochNanos)
          .reversed()
          .thenComparing(trace -> trace.id().high())
          .thenComparing(trace -> trace.id().low());

  private final StoreLimits limits;
  private final LinkedHashMap<TraceId, List<Span>> traces = new LinkedHashMap<>();
  private long dropped;

  public NaiveStore(StoreLimits limits) {
    this.limits = limits;
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    int added = 0;
    int duplicates = 0;
    int rejected = 0;
    List<TraceId> touched = batch.stream().map(Span::traceId).distinct().toList();
    for (TraceId id : touched) {
      List<Span> stored = traces.containsKey(id) ? traces.remove(id) : new ArrayList<>();
      traces.put(id, stored);
      for (Span span : batch) {
        if (!span.traceId().equals(id)) {
          continue;
        }
        if (stored.stream().anyMatch(same(span))) {
          duplicates++;
        } else if (stored.size() >= limits.spansPerTrace()) {
          rejected++;
        } else {
          stored.add(span);
          added++;
        }
      }
    }
    while (all().count() > limits.spans()) {
      dropped += traces.remove(traces.keySet().iterator().next()).size();
    }
    return new AppendOutcome.Stored(added, duplicates, rejected);
  }

  private static Predicate<Span> same(Span span) {
    return stored ->
        stored.spanId().equals(span.spanId())
            && stored.kind() == span.kind()
            && stored.service().equals(span.service());
  }

  private Stream<Span> all() {
    return traces.values().stream().flatMap(List::stream);
  }

  @Override
  public boolean contains(TraceId id) {
    return traces.containsKey(id);
  }

  @Override
  public OptionalLong earliestStart() {
    return all().mapToLong(Span::startEpochNanos).min();
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    return Optional.ofNullable(traces.get(id))
        .map(
            spans ->
                new Trace(
                    id,
                    spans.stream()
                        .sorted(
                            Comparator.comparingLong(Span::startEpochNanos)
                                .thenComparing(span -> span.spanId().bits())
                                .thenComparing(Span::kind)
                                .thenComparing(Span::service))
                        .toList()));
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    List<Trace> matching =
        traces.keySet().stream()
            .map(id -> trace(id).orElseThrow())
            .filter(
                trace ->
                    has(
                        trace,
                        span ->
                            filter.range().contains(span.startEpochNanos())
                                && filter.predicate().test(span)))
            .sorted(NEWEST_FIRST)
            .toList();
    for (Trace trace : matching) {
      if (visitor.visit(trace) == TraceVisitor.Next.STOP) {
        return;
      }
    }
  }

  private static boolean has(Trace trace, Predicate<Span> what) {
    return trace.spans().stream().anyMatch(what);
  }

  @Override
  public void calls(TimeRange range, ServiceCallObserver observer) {
    for (List<Span> trace : traces.values()) {
      for (Span callee : trace) {
        if (range.contains(callee.startEpochNanos())) {
          trace.stream()
              .filter(span -> callee.parent().equals(Optional.of(span.spanId())))
              .map(span -> observer.nameOf(span.resource()))
              .distinct()
              .forEach(caller -> observer.accept(caller, observer.nameOf(callee.resource()), 1));
        }
      }
    }
  }

  @Override
  public List<String> services() {
    return List.copyOf(new TreeSet<>(all().map(Span::service).toList()));
  }

  @Override
  public List<Operation> operations(String service) {
    return all()
        .filter(span -> span.service().equals(service))
        .map(span -> new Operation(span.name(), span.kind()))
        .distinct()
        .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::kind))
        .toList();
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return all()
        .flatMap(
            span ->
                span.links().stream()
                    .filter(link -> ids.contains(link.traceId()))
                    .map(link -> IncomingLink.of(span, link)))
        .distinct()
        .toList();
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return all()
        .filter(span -> range.contains(span.startEpochNanos()))
        .map(NaiveStore::rollupOf)
        .toList();
  }

  private static SpanRollup rollupOf(Span span) {
    int bucket = 0;
    while (bucket < 63 && span.durationNanos() > 1L << bucket) {
      bucket++;
    }
    List<Long> durations = new ArrayList<>(Collections.nCopies(bucket, 0L));
    durations.add(1L);
    return new SpanRollup(
        Math.floorDiv(span.startEpochNanos() - 1, 60_000_000_000L),
        span.service(),
        span.name(),
        span.kind(),
        span.status().code(),
        1,
        span.durationNanos(),
        durations);
  }

  @Override
  public StoreCounts counts() {
    return new StoreCounts(all().count(), traces.size(), dropped);
  }

  @Override
  public void close() {}
}
