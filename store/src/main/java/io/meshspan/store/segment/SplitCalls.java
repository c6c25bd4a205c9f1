package io.meshspan.store.segment;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The spans of a run of blocks whose parent is not in their part of the trace. Their callers are
 * looked up once, and again only when other sources have parts of these traces. Thread-safe after
 * the last {@link #add}.
 */
final class SplitCalls {
  private final Segment segment;
  private final LongList parts = new LongList();
  private final LongList parents = new LongList();
  private final List<Resource> callees = new ArrayList<>();
  private volatile Lookup last = new Lookup(Set.of(), Map.of(), List.of());

  /**
   * Refers to segments by number, so that deleted ones can be unmapped.
   *
   * @param searched the segments that were searched
   * @param holders those with parts of the traces, and the versions of their hidden rows
   */
  private record Lookup(Set<Long> searched, Map<Long, Long> holders, List<CallSum> sums) {
    boolean excludes(TraceSource source) {
      return source instanceof Segment segment
          && searched.contains(segment.number())
          && !holders.containsKey(segment.number());
    }

    boolean includes(TraceSource source) {
      return source instanceof Segment segment && holders.containsKey(segment.number());
    }
  }

  private record Call(Set<Resource> callers, Resource callee) {}

  SplitCalls(Segment segment) {
    this.segment = segment;
  }

  /** Adds a span; parts in ascending order. */
  void add(int part, long parent, Resource callee) {
    parts.add(part);
    parents.add(parent);
    callees.add(callee);
  }

  /** The calls whose caller is in one of the sources. */
  List<CallSum> sums(CallSums.Sources sources) {
    if (callees.isEmpty()) {
      return List.of();
    }
    Lookup known = last;
    List<TraceId> traces = traces();
    // One source at a time, so that its filter of trace ids stays in the processor's cache.
    Predicate<TraceSource> hasAny =
        source -> traces.stream().anyMatch(id -> source.partsOf(id) > 0);
    List<TraceSource> holders =
        sources.all().stream()
            .filter(each -> known.includes(each) || (!known.excludes(each) && hasAny.test(each)))
            .toList();
    Map<Long, Long> versions = new HashMap<>();
    for (TraceSource holder : holders) {
      if (holder instanceof Segment each) {
        versions.put(each.number(), each.hiddenVersion());
      }
    }
    if (versions.size() < holders.size()) {
      return lookUp(holders); // a memtable still changes
    }
    List<CallSum> sums = versions.equals(known.holders) ? known.sums : lookUp(holders);
    last = new Lookup(sources.segmentNumbers(), versions, sums);
    return sums;
  }

  private List<TraceId> traces() {
    List<TraceId> traces = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      if (beginsPart(i)) {
        traces.add(segment.traceId((int) parts.get(i)));
      }
    }
    return traces;
  }

  private boolean beginsPart(int index) {
    return index == 0 || parts.get(index) != parts.get(index - 1);
  }

  private List<CallSum> lookUp(List<TraceSource> holders) {
    Map<Call, long[]> counts = new HashMap<>();
    BlockCache cache = new BlockCache();
    Map<SpanId, Set<Resource>> spans = new HashMap<>();
    TraceId trace = null;
    for (int i = 0; i < callees.size(); i++) {
      TraceId next = beginsPart(i) ? segment.traceId((int) parts.get(i)) : trace;
      // A large trace has many parts in a row.
      if (!next.equals(trace)) {
        trace = next;
        spans = spansOf(trace, holders, cache);
      }
      Set<Resource> callers = spans.get(new SpanId(parents.get(i)));
      if (callers != null) {
        counts.computeIfAbsent(new Call(callers, callees.get(i)), any -> new long[1])[0]++;
      }
    }
    List<CallSum> sums = new ArrayList<>(counts.size());
    counts.forEach((call, count) -> sums.add(new CallSum(call.callers, call.callee, count[0])));
    return sums;
  }

  private static Map<SpanId, Set<Resource>> spansOf(
      TraceId trace, List<TraceSource> holders, BlockCache cache) {
    Map<SpanId, Set<Resource>> spans = new HashMap<>();
    for (TraceSource holder : holders) {
      holder.resourcesOf(
          trace,
          cache,
          (id, resource) -> spans.computeIfAbsent(id, any -> new HashSet<>(2)).add(resource));
    }
    return spans;
  }
}
