package io.meshspan.store.segment;

import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Finds the links from the spans of a segment to some traces. */
final class LinkScan {
  private LinkScan() {}

  /**
   * Reads no block unless the segment has one of the traces, or may link to one.
   *
   * @param foreignTargets the Bloom filter of the link targets that are stored by their full trace
   *     id
   */
  static List<IncomingLink> run(
      Segment segment, TracePartIndex parts, TraceIdBloomFilter foreignTargets, Set<TraceId> ids) {
    int[] inside =
        ids.stream().flatMap(id -> parts.of(id).stream()).mapToInt(part -> part).toArray();
    long[] outside =
        ids.stream()
            .filter(id -> foreignTargets.mayContain(TracePartIndex.hash(id.high(), id.low())))
            .mapToLong(TraceId::low)
            .sorted()
            .toArray();
    List<IncomingLink> found = new ArrayList<>();
    if (inside.length + outside.length > 0) {
      for (Block block : segment.blocks(BlockBounds::hasLinks)) {
        if (pointsInside(inside, block) || mayPointOutside(outside, block)) {
          new BlockTraceReader(segment, block)
              .all()
              .forEach(span -> found.addAll(IncomingLink.of(span, ids)));
        }
      }
    }
    return found;
  }

  private static boolean pointsInside(int[] parts, Block block) {
    for (int part : parts) {
      long reference = LinkTarget.reference(block.firstTrace(), part);
      for (long each : block.numbers(Section.LINK_TRACES)) {
        if (each == reference) {
          return true;
        }
      }
    }
    return false;
  }

  /** Compares the sorted low halves of trace IDs. */
  private static boolean mayPointOutside(long[] lows, Block block) {
    long[] foreign = block.numbers(Section.LINK_FOREIGN_TRACES);
    for (int i = 1; i < foreign.length; i += 2) {
      if (Arrays.binarySearch(lows, foreign[i]) >= 0) {
        return true;
      }
    }
    return false;
  }
}
