package io.meshspan.store.disk;

import io.meshspan.store.AttributeKey;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.Operation;
import io.meshspan.store.SeriesExtent;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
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
import io.meshspan.store.segment.CallAggregator;
import io.meshspan.store.segment.CallCount;
import io.meshspan.store.segment.CallerSources;
import io.meshspan.store.segment.CountScan;
import io.meshspan.store.segment.RowAggregator;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SplitTraces;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Answers queries from a store's current snapshot. */
abstract class SnapshotQueries implements SpanStore {
  private final OperationCatalog operations = new OperationCatalog();

  abstract Snapshot snapshot();

  abstract StoredCalls storedCalls();

  abstract Sidecars sidecars();

  private SnapshotLease lease() {
    return SnapshotLease.of(this::snapshot);
  }

  @Override
  public Optional<Trace> trace(TraceId id) {
    try (SnapshotLease lease = lease()) {
      List<Span> spans = TraceParts.join(lease.snapshot().sources(), id);
      return spans.isEmpty() ? Optional.empty() : Optional.of(new Trace(id, spans));
    }
  }

  @Override
  public boolean contains(TraceId id) {
    return snapshot().sources().stream().anyMatch(source -> source.partsOf(id) > 0);
  }

  @Override
  public OptionalLong earliestStart() {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      return LongStream.concat(
              now.memTables().stream().flatMapToLong(memTable -> memTable.earliestStart().stream()),
              now.segments().stream()
                  .filter(segment -> !StoreFiles.isOfRecords(segment.path()))
                  .flatMap(segment -> segment.starts().stream())
                  .mapToLong(TimeRange::startEpochNanos))
          .min();
    }
  }

  @Override
  public void scan(TraceFilter filter, TraceVisitor visitor) {
    try (SnapshotLease lease = lease()) {
      MergingScan.run(lease.snapshot(), filter, visitor);
    }
  }

  @Override
  public void observe(SpanProjection projection, SpanObserver observer) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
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
  }

  @Override
  public void sum(SpanProjection projection, SpanGrouping grouping, SpanObserver observer) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      for (MemTable memTable : now.memTables()) {
        if (memTable.observe(projection, observer) == TraceVisitor.Next.STOP) {
          return;
        }
      }
      OrderedTasks.run(
          now.segments(),
          segment -> RowAggregator.tasks(segment, projection, grouping),
          rows -> rows.reportTo(observer));
    }
  }

  @Override
  public void count(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      for (MemTable memTable : now.memTables()) {
        if (memTable.observe(SpanProjection.of(range, predicate), observer.ofSingleSpans())
            == TraceVisitor.Next.STOP) {
          return;
        }
      }
      CountScan scan = new CountScan(range, predicate, stepNanos, observer);
      for (Segment segment : now.segmentsIn(range)) {
        if (scan.run(segment) == TraceVisitor.Next.STOP) {
          return;
        }
      }
    }
  }

  @Override
  public Optional<List<SeriesExtent>> extents(TimeRange range, List<String> keys) {
    try (SnapshotLease lease = lease()) {
      return ExtentScan.run(lease.snapshot(), sidecars(), range, keys);
    }
  }

  @Override
  public void calls(TimeRange range, ServiceCallObserver observer) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      TraceLocator locator = new TraceLocator(now);
      for (MemTable memTable : now.memTables()) {
        CallerLookup callers = new CallerLookup(id -> locator.sourcesOf(id, memTable), observer);
        if (memTable.calls(range, callers) == TraceVisitor.Next.STOP) {
          return;
        }
      }
      SplitTraces.Lazy split = new SplitTraces.Lazy(now.segments());
      List<TraceId> continued = now.continuedTraces();
      OrderedTasks.run(
          now.segmentsIn(range),
          segment -> {
            List<Segment> overlapping = now.overlapping(segment);
            return CallAggregator.tasks(
                segment,
                range,
                new CallerSources(now.withMemTables(overlapping), split),
                storedCalls().of(segment, overlapping, continued));
          },
          sums -> CallCount.report(sums, observer));
    }
  }

  @Override
  public Set<AttributeKey> keys(TimeRange range) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      Set<AttributeKey> keys = new HashSet<>();
      now.memTables().forEach(memTable -> memTable.addKeys(range, keys));
      now.segmentsIn(range).forEach(segment -> segment.addKeys(range, keys));
      return keys;
    }
  }

  @Override
  public List<String> services() {
    try (SnapshotLease lease = lease()) {
      return operations.services(lease.snapshot());
    }
  }

  @Override
  public List<Operation> operations(String service) {
    try (SnapshotLease lease = lease()) {
      return operations.of(lease.snapshot(), service::equals).getOrDefault(service, List.of());
    }
  }

  @Override
  public SortedMap<String, List<Operation>> operationsByService() {
    try (SnapshotLease lease = lease()) {
      return operations.of(lease.snapshot(), service -> true);
    }
  }

  @Override
  public List<IncomingLink> linksTo(Set<TraceId> ids) {
    try (SnapshotLease lease = lease()) {
      Snapshot now = lease.snapshot();
      Set<IncomingLink> all = new LinkedHashSet<>();
      now.memTables().forEach(memTable -> all.addAll(memTable.linksTo(ids)));
      now.segments().forEach(segment -> all.addAll(segment.linksTo(ids)));
      return List.copyOf(all);
    }
  }

  @Override
  public List<SpanRollup> rollups(TimeRange range) {
    return rollups(range, Integer.MAX_VALUE - 1).orElseThrow();
  }

  @Override
  public Optional<List<SpanRollup>> rollups(TimeRange range, int maxSize) {
    try (SnapshotLease lease = lease()) {
      List<SpanRollup> stored = new ArrayList<>();
      SpanRollups others = SpanRollups.upTo(maxSize + 1);
      BooleanSupplier isWithinLimit = () -> stored.size() + others.size() <= maxSize;
      new RollupScan(range, stored::add, others)
          .run(lease.snapshot(), it -> it.rollups().stored(), isWithinLimit);
      if (!isWithinLimit.getAsBoolean()) {
        return Optional.empty();
      }
      stored.addAll(others.toList());
      return Optional.of(stored);
    }
  }

  @Override
  public List<SpanRollup> rollupsByService(TimeRange range, Predicate<String> names) {
    try (SnapshotLease lease = lease()) {
      SpanRollups sums = SpanRollups.byService(names);
      new RollupScan(range, sums::add, sums)
          .run(lease.snapshot(), it -> it.rollups().stored(), () -> true);
      return sums.toList();
    }
  }

  @Override
  public List<SpanRollup> rollupsByName(TimeRange range, Predicate<String> names) {
    try (SnapshotLease lease = lease()) {
      List<SpanRollup> all = new ArrayList<>();
      SpanRollups others = SpanRollups.byName();
      new RollupScan(range, all::add, others)
          .run(lease.snapshot(), it -> it.rollups().byName(), () -> true);
      all.addAll(others.toList());
      Map<String, Boolean> isAccepted = new HashMap<>();
      all.removeIf(each -> !isAccepted.computeIfAbsent(each.name(), names::test));
      return all;
    }
  }
}
