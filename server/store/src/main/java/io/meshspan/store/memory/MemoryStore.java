package io.meshspan.store.memory;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.store.AppendOutcome;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TracePosition;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Span.Identity;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An in-memory store. When it is full, it evicts the least recently written traces. Writes are
 * serialized and publish immutable trace states, so readers take no lock.
 */
public final class MemoryStore implements SpanStore {
  private final StoreLimits limits;

  private final ConcurrentSkipListMap<TracePosition, StoredTrace> newestFirst =
      new ConcurrentSkipListMap<>();
  private final Map<TraceId, StoredTrace> byId = new ConcurrentHashMap<>();
  private final LinkIndex links = new LinkIndex();
  private final OperationIndex operations = new OperationIndex();

  // Guarded by this. In eviction order: the least recently written trace is first.
  private final LinkedHashMap<TraceId, Set<Identity>> identities = new LinkedHashMap<>();
  private final SharedHeapUsage shared = new SharedHeapUsage();
  private boolean closed;
  private long heapBytes;
  private volatile StoreCounts counts = new StoreCounts(0, 0, 0);

  public MemoryStore(StoreLimits limits) {
    this.limits = limits;
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    Map<TraceId, List<Span>> byTrace =
        batch.stream().collect(groupingBy(Span::traceId, LinkedHashMap::new, toList()));
    synchronized (this) {
      if (closed) {
        return new AppendOutcome.Refused(AppendOutcome.Reason.CLOSED);
      }
      int added = 0;
      int rejected = 0;
      FragmentMerger merger = new FragmentMerger();
      for (Map.Entry<TraceId, List<Span>> entry : byTrace.entrySet()) {
        Set<Identity> known = touch(entry.getKey());
        StoredTrace before = byId.get(entry.getKey());
        List<Span> stored = before == null ? List.of() : before.trace().spans();
        int capacityLeft = limits.spansPerTrace() - stored.size();
        List<Span> accepted = new ArrayList<>();
        List<Span> fragments = new ArrayList<>(0);
        for (Span span : entry.getValue()) {
          if (span.fragment().isPresent()) {
            fragments.add(span);
          } else if (!known.contains(span.identity())) {
            if (accepted.size() < capacityLeft) {
              known.add(span.identity());
              accepted.add(span);
            } else {
              rejected++;
            }
          }
        }
        added += accepted.size();
        List<Span> replaced = List.of();
        if (!fragments.isEmpty()) {
          List<Span> all = Stream.concat(stored.stream(), accepted.stream()).toList();
          FragmentMerger.Change change =
              merger.merge(all, fragments, capacityLeft - accepted.size());
          replaced = change.replaced();
          accepted.addAll(change.written());
          change.written().forEach(span -> known.add(span.identity()));
        }
        publish(entry.getKey(), before, accepted, replaced);
      }
      evict();
      return AppendOutcome.Stored.of(merger, batch.size(), added, rejected);
    }
  }

  /** Marks a trace as the most recently written and returns the identities of its spans. */
  private Set<Identity> touch(TraceId id) {
    Set<Identity> known = identities.remove(id);
    identities.put(id, known == null ? new HashSet<>() : known);
    return identities.get(id);
  }

  private void publish(TraceId id, StoredTrace before, List<Span> added, List<Span> replaced) {
    if (added.isEmpty()) {
      return;
    }
    StoredTrace after = before == null ? StoredTrace.of(id, added) : before.with(added, replaced);
    TracePosition position = after.position();
    byId.put(id, after);
    newestFirst.put(position, after);
    added.forEach(links::add);
    added.forEach(operations::add);
    // The old position is removed last: a concurrent search may see a trace twice, but never misses
    // it.
    if (before != null && !before.position().equals(position)) {
      newestFirst.remove(before.position());
    }
    heapBytes += after.heapBytes() - (before == null ? 0 : before.heapBytes());
    for (Span span : added) {
      heapBytes += shared.add(span);
    }
    replaced.forEach(this::unindex);
    long spans = counts.spans() + added.size() - replaced.size();
    counts = new StoreCounts(spans, byId.size(), counts.spansDropped());
  }

  private void unindex(Span span) {
    links.remove(span);
    operations.remove(span);
    heapBytes -= shared.remove(span);
  }

  private void evict() {
    while (counts.spans() > limits.spans() || (heapBytes > limits.bytes() && counts.spans() > 0)) {
      TraceId oldest = identities.keySet().iterator().next();
      identities.remove(oldest);
      StoredTrace dropped = byId.remove(oldest);
      newestFirst.remove(dropped.position());
      List<Span> spans = dropped.trace().spans();
      spans.forEach(this::unindex);
      heapBytes -= dropped.heapBytes();
      counts =
          new StoreCounts(
              counts.spans() - spans.size(), byId.size(), counts.spansDropped() + spans.size());
    }
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    return Optional.ofNullable(byId.get(id)).map(StoredTrace::trace);
  }

  @Override
  public boolean contains(TraceId id) {
    return byId.containsKey(id);
  }

  @Override
  public OptionalLong earliestStart() {
    Map.Entry<TracePosition, StoredTrace> last = newestFirst.lastEntry();
    return last == null
        ? OptionalLong.empty()
        : OptionalLong.of(last.getValue().trace().startEpochNanos());
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    Set<TraceId> seen = new HashSet<>();
    for (StoredTrace stored : newestFirst.values()) {
      if (visitor.onIdle() == TraceVisitor.Next.STOP) {
        return;
      }
      if (stored.mayHaveSpanIn(filter.range())
          && filter.matches(stored.trace())
          && seen.add(stored.trace().id())
          && visitor.visit(stored.trace()) == TraceVisitor.Next.STOP) {
        return;
      }
    }
  }

  @Override
  public List<String> services() {
    return operations.services();
  }

  @Override
  public List<Operation> operations(String service) {
    return operations.of(service);
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    return ids.stream().flatMap(id -> links.to(id).stream()).toList();
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return rollupsByName(range, name -> true);
  }

  @Override
  public List<SpanRollup> rollupsByName(TimeRange range, Predicate<String> names) {
    SpanRollups sums = new SpanRollups();
    for (StoredTrace stored : byId.values()) {
      if (stored.mayHaveSpanIn(range)) {
        for (Span span : stored.trace().spans()) {
          if (range.contains(span.startEpochNanos()) && names.test(span.name())) {
            sums.add(span);
          }
        }
      }
    }
    return sums.toList();
  }

  @Override
  public StoreCounts counts() {
    return counts;
  }

  @Override
  public synchronized void close() {
    closed = true;
  }

  /** The operations of each service, with their span counts. */
  private static final class OperationIndex {
    private final Map<String, Map<Operation, Integer>> byService = new ConcurrentHashMap<>();

    void add(Span span) {
      byService
          .computeIfAbsent(span.service(), any -> new ConcurrentHashMap<>())
          .merge(new Operation(span.name(), span.kind()), 1, Integer::sum);
    }

    void remove(Span span) {
      Map<Operation, Integer> counted = byService.get(span.service());
      counted.computeIfPresent(
          new Operation(span.name(), span.kind()), (any, count) -> count == 1 ? null : count - 1);
      if (counted.isEmpty()) {
        byService.remove(span.service());
      }
    }

    List<String> services() {
      return byService.keySet().stream().sorted().toList();
    }

    List<Operation> of(String service) {
      return byService.getOrDefault(service, Map.of()).keySet().stream()
          .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::kind))
          .toList();
    }
  }
}
