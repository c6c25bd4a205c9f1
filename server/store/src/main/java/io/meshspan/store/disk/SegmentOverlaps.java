package io.meshspan.store.disk;

import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.segment.Segment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Which segments overlap, that is, have parts of the same trace. Usually only consecutive ones do,
 * so a trace is looked up in few segments, however many there are. Immutable.
 *
 * <p>A segment's entry lists the segments that overlapped it when the entry was made. Segments that
 * are added later list the overlap themselves, so an entry never changes. A segment without an
 * entry may overlap any other.
 */
final class SegmentOverlaps {
  /** By segment number; each has ascending segment numbers. */
  private final Map<Long, long[]> entries;

  private SegmentOverlaps(Map<Long, long[]> entries) {
    this.entries = entries;
  }

  /** Reads the stored entries. */
  static SegmentOverlaps read(List<Segment> segments, Sidecars sidecars) {
    Map<Long, long[]> entries = new HashMap<>();
    for (Segment segment : segments) {
      sidecars
          .read(
              segment,
              Sidecars.Type.OVERLAPS,
              in -> LongStream.generate(in::varint).limit(in.count()).toArray())
          .ifPresent(entry -> entries.put(segment.number(), entry));
    }
    return new SegmentOverlaps(entries);
  }

  /** Encodes the entry of a segment that has one. */
  byte[] encode(Segment segment) {
    long[] entry = entries.get(segment.number());
    ByteWriter out = new ByteWriter();
    out.varint(entry.length);
    Arrays.stream(entry).forEach(out::varint);
    return out.toBytes();
  }

  boolean hasEntry(Segment segment) {
    return entries.containsKey(segment.number());
  }

  /** False if two different segments have no trace in common. */
  boolean mayOverlap(Segment one, Segment other) {
    long[] ofOne = entries.get(one.number());
    long[] ofOther = entries.get(other.number());
    return ofOne == null
        || ofOther == null
        || Arrays.binarySearch(ofOne, other.number()) >= 0
        || Arrays.binarySearch(ofOther, one.number()) >= 0;
  }

  /** Adds an entry, which must list every current segment that overlaps and has an entry. */
  SegmentOverlaps with(Segment segment, List<Segment> overlapping) {
    Map<Long, long[]> all = new HashMap<>(entries);
    all.put(segment.number(), overlapping.stream().mapToLong(Segment::number).sorted().toArray());
    return new SegmentOverlaps(all);
  }

  /** Replaces the inputs of a merge with its output, which overlaps what they did. */
  SegmentOverlaps merged(List<Segment> inputs, Segment output, List<Segment> others) {
    if (!inputs.stream().allMatch(this::hasEntry)) {
      return without(inputs);
    }
    List<Segment> overlapping =
        others.stream()
            .filter(this::hasEntry)
            .filter(other -> inputs.stream().anyMatch(input -> mayOverlap(input, other)))
            .toList();
    return without(inputs).with(output, overlapping);
  }

  SegmentOverlaps without(List<Segment> removed) {
    Map<Long, long[]> all = new HashMap<>(entries);
    removed.forEach(each -> all.remove(each.number()));
    return new SegmentOverlaps(all);
  }
}
