package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.NestedValue;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The calls to the spans of each block range of a segment, including those from other segments.
 * Immutable.
 *
 * <pre>
 * calls := resources:varint strings (each a map) range*
 * range := count:varint (callers:varint (resource:varint)* callee:varint calls:varint)*
 * </pre>
 */
public final class CallSums {
  public static final CallSums NONE = new CallSums(List.of());

  /** Bounds the heap for the resources of a segment's calls. */
  private static final int MAX_RESOURCES = 1 << 14;

  private final List<List<CallCount>> ranges;

  private CallSums(List<List<CallCount>> ranges) {
    this.ranges = ranges;
  }

  /** Empty if the calls of this block range are not stored. */
  Optional<List<CallCount>> of(BlockRange run) {
    return run.number() < ranges.size() ? Optional.of(ranges.get(run.number())) : Optional.empty();
  }

  /**
   * Counts and encodes the calls of a segment. Writes nothing if they need more than {@code
   * maxBytes}.
   *
   * @param overlapping the segments with parts of its traces, including itself
   */
  public static void write(
      Segment segment, List<Segment> overlapping, int maxBytes, ByteWriter out) {
    CallerSources sources = new CallerSources(overlapping);
    Map<Resource, Integer> resources = new LinkedHashMap<>();
    Function<Resource, Integer> register =
        resource -> resources.computeIfAbsent(resource, any -> resources.size());
    IdentityHashMap<Resource, Integer> numbers = new IdentityHashMap<>();
    ByteWriter ranges = new ByteWriter();
    for (BlockRange run : BlockRange.of(segment.index(), TimeRange.ALWAYS)) {
      List<CallCount> counts = CallAggregator.count(segment, run, sources);
      ranges.varint(counts.size());
      for (CallCount count : counts) {
        ranges.varint(count.callers().size());
        count.callers().forEach(caller -> ranges.varint(numbers.computeIfAbsent(caller, register)));
        ranges.varint(numbers.computeIfAbsent(count.callee(), register));
        ranges.varint(count.calls());
      }
      if (ranges.size() > maxBytes || resources.size() > MAX_RESOURCES) {
        return;
      }
    }
    ByteWriter table = encode(resources.keySet());
    if (table.size() + ranges.size() <= maxBytes) {
      out.raw(table);
      out.raw(ranges);
    }
  }

  private static ByteWriter encode(Set<Resource> resources) {
    List<String> texts =
        resources.stream()
            .map(each -> NestedValue.write(new AttributeValue.MapValue(each.attributes())))
            .toList();
    ByteWriter out = new ByteWriter();
    out.varint(texts.size());
    try (DeflateCodec codec = new DeflateCodec()) {
      StringTable.write(texts, codec, out);
    }
    return out;
  }

  /** Reads to the end of the input. Invalid content causes a runtime exception. */
  public static CallSums read(ByteReader in) {
    if (in.atEnd()) {
      return NONE;
    }
    List<Resource> resources = new ArrayList<>();
    try (DeflateCodec codec = new DeflateCodec()) {
      for (String text : StringTable.read(in, in.upTo(MAX_RESOURCES), codec)) {
        resources.add(new Resource(SegmentTables.parseMap(text).entries()));
      }
    }
    List<List<CallCount>> ranges = new ArrayList<>();
    while (!in.atEnd()) {
      List<CallCount> counts = new ArrayList<>();
      for (int left = in.count(); left > 0; left--) {
        Resource[] callers = new Resource[in.count()];
        Arrays.setAll(callers, i -> resources.get((int) in.varint()));
        counts.add(new CallCount(Set.of(callers), resources.get((int) in.varint()), in.varint()));
      }
      ranges.add(counts);
    }
    return new CallSums(ranges);
  }
}
