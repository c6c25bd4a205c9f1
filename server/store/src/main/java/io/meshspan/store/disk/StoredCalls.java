package io.meshspan.store.disk;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.CallSums;
import io.meshspan.store.segment.Segment;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Keeps the {@link CallSums} of segments in sidecars. The parent of a span may arrive later or
 * expire earlier, so sums are valid only while the same segments overlap, and no memtable does.
 * Thread-safe, with one writer at a time.
 */
final class StoredCalls {
  /** How often the average span is counted again at most, however many late spans arrive. */
  private static final int MAX_RECOUNTS = 2;

  private final Sidecars sidecars;
  private final Map<Segment, Entry> entries = new WeakHashMap<>();
  private long recountedSpans;

  /**
   * What is known of a sidecar.
   *
   * @param inputs the checksums of the segments that its sums were computed from
   */
  private record Entry(List<Integer> inputs, SoftReference<CallSums> sums) {}

  StoredCalls(Sidecars sidecars) {
    this.sidecars = sidecars;
  }

  /**
   * The valid sums of a segment; {@link CallSums#NONE} if it has none.
   *
   * @param overlapping see {@link Snapshot#overlapping}
   * @param continued see {@link Snapshot#continuedTraces}
   */
  CallSums of(Segment segment, List<Segment> overlapping, List<TraceId> continued) {
    return isSettled(segment, overlapping, continued) ? read(segment, overlapping) : CallSums.NONE;
  }

  private synchronized CallSums read(Segment segment, List<Segment> overlapping) {
    if (!isCurrent(segment, overlapping)) {
      return CallSums.NONE;
    }
    CallSums cached = entries.get(segment).sums.get();
    return cached != null
        ? cached
        : sidecars
            .read(
                segment,
                Sidecars.Type.CALLS,
                in -> {
                  List<Integer> inputs = readInputs(in);
                  CallSums sums = CallSums.read(in);
                  entries.put(segment, new Entry(inputs, new SoftReference<>(sums)));
                  return sums;
                })
            .orElse(CallSums.NONE);
  }

  /** Counts the calls of a segment, unless its sums are current or would not be valid. */
  void update(Segment segment, Snapshot now, List<TraceId> continued) {
    List<Segment> overlapping = now.overlapping(segment);
    if (isCurrent(segment, overlapping) || !isSettled(segment, overlapping, continued)) {
      return;
    }
    if (sidecars.has(segment, Sidecars.Type.CALLS)) {
      if (recountedSpans > MAX_RECOUNTS * (now.spans() + now.spansDropped())) {
        return;
      }
      recountedSpans += segment.spans();
    }
    ByteWriter out = new ByteWriter();
    out.varint(overlapping.size());
    overlapping.forEach(each -> out.int32(each.checksum()));
    CallSums.write(segment, overlapping, Sidecars.maxBytes(segment), out);
    if (overlapping.stream().allMatch(Segment::isIntact)) {
      synchronized (this) {
        entries.remove(segment);
        sidecars.write(segment, Sidecars.Type.CALLS, out.toBytes());
      }
    }
  }

  private static boolean isSettled(
      Segment segment, List<Segment> overlapping, List<TraceId> continued) {
    return overlapping.stream().allMatch(Segment::isIntact) && !segment.hasAny(continued.stream());
  }

  private synchronized boolean isCurrent(Segment segment, List<Segment> overlapping) {
    if (!entries.containsKey(segment)) {
      sidecars
          .read(segment, Sidecars.Type.CALLS, StoredCalls::readInputs)
          .ifPresent(inputs -> entries.put(segment, new Entry(inputs, new SoftReference<>(null))));
    }
    return sidecars.has(segment, Sidecars.Type.CALLS)
        && entries.get(segment).inputs.equals(overlapping.stream().map(Segment::checksum).toList());
  }

  private static List<Integer> readInputs(ByteReader in) {
    return Stream.generate(in::int32).limit(in.count()).toList();
  }
}
