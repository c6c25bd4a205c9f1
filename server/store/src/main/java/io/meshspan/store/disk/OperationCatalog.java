package io.meshspan.store.disk;

import io.meshspan.store.Operation;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.Segment.ServiceOperation;
import java.lang.ref.SoftReference;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations of each service in a store. Most segments have the same operations, so their union
 * is cached. Each segment is read only once, unless the cache is large and the collector clears it.
 * Thread-safe.
 */
final class OperationCatalog {
  private static final Comparator<Operation> BY_NAME =
      Comparator.comparing(Operation::name).thenComparing(Operation::kind);

  private static final long MAX_PINNED_BYTES = 16L << 20;
  private static final long BYTES_PER_OPERATION = 250;

  /** Returns null once the collector has cleared it. */
  private Supplier<Union> cached = Union::new;

  /** The operations of some segments. */
  private static final class Union {
    final Map<Long, List<ServiceOperation>> bySegment = new HashMap<>();
    final Map<String, Set<Operation>> byService = new HashMap<>();
    private final Map<ServiceOperation, ServiceOperation> interned = new HashMap<>();

    void put(long segment, Collection<ServiceOperation> operations) {
      List<ServiceOperation> shared =
          operations.stream().map(each -> interned.computeIfAbsent(each, same -> same)).toList();
      add(shared, byService);
      bySegment.put(segment, shared);
    }

    long estimatedBytes() {
      return BYTES_PER_OPERATION * interned.size()
          + Integer.BYTES * bySegment.values().stream().mapToLong(List::size).sum();
    }
  }

  /** All services, sorted. */
  synchronized List<String> services(Snapshot now) {
    return parts(now).flatMap(part -> part.keySet().stream()).distinct().sorted().toList();
  }

  /** The operations of the accepted services, sorted by name and kind. */
  synchronized SortedMap<String, List<Operation>> of(Snapshot now, Predicate<String> services) {
    Map<String, Set<Operation>> all = new HashMap<>();
    parts(now)
        .flatMap(part -> part.entrySet().stream())
        .filter(each -> services.test(each.getKey()))
        .forEach(
            each ->
                all.computeIfAbsent(each.getKey(), any -> new HashSet<>()).addAll(each.getValue()));
    SortedMap<String, List<Operation>> sorted = new TreeMap<>();
    all.forEach((service, each) -> sorted.put(service, each.stream().sorted(BY_NAME).toList()));
    return sorted;
  }

  private Stream<Map<String, Set<Operation>>> parts(Snapshot now) {
    // Segments with hidden spans are not cached, because the hidden set can change.
    Map<Boolean, List<Segment>> byHidden =
        now.segments().stream()
            .collect(Collectors.partitioningBy(each -> !each.tracesWithHiddenSpans().isEmpty()));
    Map<String, Set<Operation>> uncached = new HashMap<>();
    byHidden.get(true).forEach(segment -> add(segment.operations(), uncached));
    now.memTables().forEach(memTable -> add(memTable.operations(), uncached));
    return Stream.of(update(byHidden.get(false)).byService, uncached);
  }

  private Union update(List<Segment> segments) {
    Union before = Objects.requireNonNullElseGet(cached.get(), Union::new);
    Set<Long> numbers = segments.stream().map(Segment::number).collect(Collectors.toSet());
    Union current = numbers.containsAll(before.bySegment.keySet()) ? before : new Union();
    cached = new SoftReference<>(current)::get;
    for (Segment segment : segments) {
      if (!current.bySegment.containsKey(segment.number())) {
        List<ServiceOperation> known = before.bySegment.get(segment.number());
        current.put(segment.number(), known != null ? known : segment.operations());
      }
    }
    if (current.estimatedBytes() <= MAX_PINNED_BYTES) {
      cached = () -> current;
    }
    return current;
  }

  private static void add(Collection<ServiceOperation> operations, Map<String, Set<Operation>> to) {
    for (ServiceOperation each : operations) {
      to.computeIfAbsent(each.service(), any -> new HashSet<>()).add(each.operation());
    }
  }
}
