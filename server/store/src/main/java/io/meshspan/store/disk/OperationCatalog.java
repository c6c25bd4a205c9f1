package io.meshspan.store.disk;

import io.meshspan.store.Operation;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.Segment.ServiceOperation;
import java.lang.ref.SoftReference;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations of each service in a store. Most segments have the same operations, so their union
 * is cached behind a soft reference. New segments are added to the cache; a removed segment
 * invalidates it. Thread-safe.
 */
final class OperationCatalog {
  private static final Comparator<Operation> BY_NAME =
      Comparator.comparing(Operation::name).thenComparing(Operation::kind);

  private SoftReference<Union> cached = new SoftReference<>(null);

  /**
   * The union of the operations of some segments.
   *
   * @param segments the numbers of those segments
   */
  private record Union(Set<Long> segments, Map<String, Set<Operation>> operations) {
    Union() {
      this(new HashSet<>(), new HashMap<>());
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
    return Stream.of(update(byHidden.get(false)).operations, uncached);
  }

  private Union update(List<Segment> segments) {
    Union current = cached.get();
    Set<Long> numbers = segments.stream().map(Segment::number).collect(Collectors.toSet());
    if (current == null || !numbers.containsAll(current.segments)) {
      current = new Union();
      cached = new SoftReference<>(current);
    }
    for (Segment segment : segments) {
      if (!current.segments.contains(segment.number())) {
        add(segment.operations(), current.operations);
        current.segments.add(segment.number());
      }
    }
    return current;
  }

  private static void add(Set<ServiceOperation> operations, Map<String, Set<Operation>> to) {
    for (ServiceOperation each : operations) {
      to.computeIfAbsent(each.service(), any -> new HashSet<>()).add(each.operation());
    }
  }
}
