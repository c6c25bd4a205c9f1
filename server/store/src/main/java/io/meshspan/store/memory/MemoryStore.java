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
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Span.Identity;
import io.meshspan.store.model.SpanHeapUsage;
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
 * An in-memory store. When it is full, it evicts the least recently written traces. Log records
 * have their own limits, and evict only each other. Writes are serialized and publish immutable
 * trace states, so readers take no lock.
 */
public final class MemoryStore implements SpanStore {
  private final StoreLimits limits;

  private final ConcurrentSkipListMap<TracePosition, StoredTrace> newestFirst =
      new ConcurrentSkipListMap<>();
  private final Map<TraceId, StoredTrace> byId = new ConcurrentHashMap<>();
  private final LinkIndex links = new LinkIndex();
  private final OperationIndex operations = new OperationIndex();

  // Guarded by this.
  private final Quota spans;
  private final Quota records;
  private boolean closed;
  private volatile StoreCounts counts = new StoreCounts(0, 0, 0);

  public MemoryStore(StoreLimits limits) {
    this.limits = limits;
    spans = new Quota(limits.spans(), limits.bytes());
    records = new Quota(LogSpans.shareOf(limits.spans()), LogSpans.shareOf(limits.bytes()));
  }

  /** The limits and the usage of either spans or log records. */
  private static final class Quota {
    /** In eviction order: the least recently written trace is first. */
    final LinkedHashMap<TraceId, Set<Identity>> identities = new LinkedHashMap<>();

    final SharedHeapUsage shared = new SharedHeapUsage();
    final long maxCount;
    final long maxBytes;
    long count;
    long bytes;
    long dropped;

    Quota(long maxCount, long maxBytes) {
      this.maxCount = maxCount;
      this.maxBytes = maxBytes;
    }

    /** Marks a trace as the most recently written and returns the identities of its spans. */
    Set<Identity> touch(TraceId id) {
      Set<Identity> known = identities.remove(id);
      identities.put(id, known == null ? new HashSet<>() : known);
      return identities.get(id);
    }
  }

  private record Part(TraceId id, Quota quota) {}

  private Quota quotaOf(Span span) {
    return LogSpans.isLog(span) ? records : spans;
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    Map<Part, List<Span>> parts =
        batch.stream()
            .collect(
                groupingBy(
                    span -> new Part(span.traceId(), quotaOf(span)), LinkedHashMap::new, toList()));
    synchronized (this) {
      if (closed) {
        return new AppendOutcome.Refused(AppendOutcome.Reason.CLOSED);
      }
      int added = 0;
      int rejected = 0;
      FragmentMerger merger = new FragmentMerger();
      for (Part part : parts.keySet()) {
        if (part.quota.identities.containsKey(part.id)) {
          part.quota.touch(part.id); // so that the batch's earlier traces do not evict it
        }
      }
      for (Map.Entry<Part, List<Span>> entry : parts.entrySet()) {
        Part part = entry.getKey();
        Set<Identity> known = part.quota.touch(part.id);
        List<Span> stored = stored(part);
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
        publish(part, accepted, replaced);
        evict(part.quota); // after each trace: a large batch must not exceed the limits either
      }
      counts =
          new StoreCounts(
              spans.count, spans.identities.size(), spans.dropped, records.count, records.dropped);
      return AppendOutcome.Stored.of(merger, batch.size(), added, rejected);
    }
  }

  private List<Span> stored(Part part) {
    List<Span> all = trace(part.id).map(Trace::spans).orElse(List.of());
    return part.quota == spans
        ? LogSpans.without(all)
        : all.stream().filter(LogSpans::isLog).toList();
  }

  private void publish(Part part, List<Span> added, List<Span> removed) {
    if (added.isEmpty() && removed.isEmpty()) {
      return;
    }
    StoredTrace before = byId.get(part.id);
    StoredTrace after =
        before == null ? StoredTrace.of(part.id, added) : before.with(added, removed);
    if (after == null) {
      byId.remove(part.id);
    } else {
      byId.put(part.id, after);
      newestFirst.put(after.position(), after);
    }
    // The old position is removed last: a concurrent search may see a trace twice, but never misses
    // it.
    if (before != null && (after == null || !before.position().equals(after.position()))) {
      newestFirst.remove(before.position());
    }
    Quota quota = part.quota;
    for (Span span : added) {
      links.add(span);
      operations.add(span);
      quota.bytes += SpanHeapUsage.ofOwn(span) + quota.shared.add(span);
    }
    for (Span span : removed) {
      links.remove(span);
      operations.remove(span);
      quota.bytes -= SpanHeapUsage.ofOwn(span) + quota.shared.remove(span);
    }
    quota.count += added.size() - removed.size();
  }

  private void evict(Quota quota) {
    while (quota.count > quota.maxCount
        || quota.bytes + quota.identities.size() * StoredTrace.OVERHEAD_BYTES > quota.maxBytes) {
      Part oldest = new Part(quota.identities.keySet().iterator().next(), quota);
      quota.identities.remove(oldest.id);
      List<Span> dropped = stored(oldest);
      publish(oldest, List.of(), dropped);
      quota.dropped += dropped.size();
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
    return newestFirst.descendingMap().values().stream()
        .flatMap(each -> LogSpans.without(each.trace().spans()).stream().limit(1))
        .mapToLong(Span::startEpochNanos)
        .findFirst();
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
