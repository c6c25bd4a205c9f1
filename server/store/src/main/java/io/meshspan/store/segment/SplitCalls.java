package io.meshspan.store.segment;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The spans of a block range whose parent cannot be resolved within their trace part. Their callers
 * are looked up once and cached until the sources that hold these traces change. Thread-safe after
 * the last {@link #add}.
 */
final class SplitCalls {
  private final Segment segment;
  private final LongList parts = new LongList();
  private final LongList parents = new LongList();
  private final List<Resource> callees = new ArrayList<>();
  private final BitSet withParentInPart = new BitSet();
  private volatile Lookup last = new Lookup(Set.of(), Map.of(), List.of());

  /**
   * The cached result. It refers to segments by number, so that deleted ones can be unmapped.
   *
   * @param searched the segments that were searched
   * @param holders the segments with parts of the traces, each with the version of its hidden rows
   */
  private record Lookup(Set<Long> searched, Map<Long, Long> holders, List<CallCount> sums) {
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

  /**
   * Adds a span. Parts must be added in ascending order.
   *
   * @param isParentInPart whether a row of the part has the parent's id, though it is hidden or not
   *     the only one
   */
  void add(int part, long parent, boolean isParentInPart, Resource callee) {
    withParentInPart.set(callees.size(), isParentInPart);
    parts.add(part);
    parents.add(parent);
    callees.add(callee);
  }

  /** The calls whose caller is in one of the sources. */
  List<CallCount> sums(CallerSources sources) {
    if (callees.isEmpty()) {
      return List.of();
    }
    Lookup known = last;
    List<TraceId> traces = traces();
    long unsearched =
        sources.segmentNumbers().stream().filter(each -> !known.searched.contains(each)).count();
    Predicate<TraceId> mayBeSplit = sources.split().test(unsearched * traces.size());
    List<TraceId> split = traces.stream().filter(mayBeSplit).toList();
    List<TraceSource> holders = new ArrayList<>();
    for (TraceSource source : sources.all()) {
      if (source.equals(segment)
          || known.includes(source)
          || (!known.excludes(source)
              && source.hasAny((source instanceof Segment ? split : traces).stream()))) {
        holders.add(source);
      }
    }
    Map<Long, Long> versions = new HashMap<>();
    for (TraceSource holder : holders) {
      if (holder instanceof Segment each) {
        versions.put(each.number(), each.hiddenVersion());
      }
    }
    if (versions.size() < holders.size()) {
      return lookUp(holders, id -> true); // not cached: a memtable can change
    }
    List<CallCount> sums =
        versions.equals(known.holders) ? known.sums : lookUp(holders, mayBeSplit);
    last = new Lookup(sources.segmentNumbers(), versions, sums);
    return sums;
  }

  private boolean hasOtherPart(int part, TraceId id, List<TraceSource> holders) {
    for (TraceSource holder : holders) {
      if (!holder.equals(segment) && holder.partsOf(id) > 0) {
        return true;
      }
    }
    return (part > 0 && segment.traceId(part - 1).equals(id))
        || (part + 1 < segment.parts() && segment.traceId(part + 1).equals(id));
  }

  private List<TraceId> traces() {
    List<TraceId> traces = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      if (i == 0 || parts.get(i) != parts.get(i - 1)) {
        traces.add(segment.traceId((int) parts.get(i)));
      }
    }
    return traces;
  }

  private List<CallCount> lookUp(List<TraceSource> holders, Predicate<TraceId> mayBeSplit) {
    Map<Call, long[]> counts = new HashMap<>();
    BlockCache cache = new BlockCache();
    Map<SpanId, Set<Resource>> spans = new HashMap<>();
    TraceId trace = null;
    for (int i = 0; i < callees.size(); i++) {
      int part = (int) parts.get(i);
      TraceId next = segment.traceId(part);
      if (!withParentInPart.get(i)
          && !next.equals(trace)
          && !(mayBeSplit.test(next) && hasOtherPart(part, next, holders))) {
        continue; // its parent is missing
      }
      // The parts of a large trace are consecutive.
      if (!next.equals(trace)) {
        trace = next;
        spans = spansOf(trace, holders, cache);
      }
      Set<Resource> callers = spans.get(new SpanId(parents.get(i)));
      if (callers != null) {
        counts.computeIfAbsent(new Call(callers, callees.get(i)), any -> new long[1])[0]++;
      }
    }
    List<CallCount> sums = new ArrayList<>(counts.size());
    counts.forEach((call, count) -> sums.add(new CallCount(call.callers, call.callee, count[0])));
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
