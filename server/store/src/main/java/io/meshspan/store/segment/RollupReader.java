package io.meshspan.store.segment;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Reads a segment's stored rollups, or computes them from its blocks. Thread-safe. */
public final class RollupReader {
  private final Segment segment;
  private final ByteBuffer section;
  private final HiddenRows hidden;
  private final DeflateCodec codec;
  private SoftReference<List<SpanRollup>> cachedByName = new SoftReference<>(null);

  RollupReader(Segment segment, ByteBuffer section, HiddenRows hidden, DeflateCodec codec) {
    this.segment = segment;
    this.section = section;
    this.hidden = hidden;
    this.codec = codec;
  }

  /** The stored rollups; empty if there were too many to store, or if some spans are hidden. */
  public Optional<List<SpanRollup>> stored() {
    return hidden.count() > 0
        ? Optional.empty()
        : segment
            .corruptionDetector()
            .shared(
                "sums",
                () ->
                    SegmentRollups.read(
                        section, segment.index().spans(), segment.tables().strings(), codec));
  }

  private Optional<List<SpanRollup>> storedByName() {
    return segment
        .corruptionDetector()
        .shared(
            "sums",
            () ->
                SegmentRollups.readByName(
                    section, segment.index().spans(), segment.tables().strings(), codec));
  }

  /** Like {@link #stored}, but grouped by name and status only. They are far fewer, and cached. */
  public Optional<List<SpanRollup>> byName() {
    return hidden.count() > 0 ? Optional.empty() : Optional.of(loadByName());
  }

  /** Concurrent queries wait for the first, which may have to read all blocks. */
  private synchronized List<SpanRollup> loadByName() {
    List<SpanRollup> sums = cachedByName.get();
    if (sums == null) {
      sums = storedByName().orElseGet(this::sumByName);
      cachedByName = new SoftReference<>(sums);
    }
    return sums;
  }

  private List<SpanRollup> sumByName() {
    SpanRollups byName = SpanRollups.byName();
    rollUp(TimeRange.ALWAYS, byName);
    return byName.toList();
  }

  /** Aggregates the spans that start in the range, by reading their blocks. */
  public void rollUp(TimeRange range, SpanRollups into) {
    Iterable<Block> blocks = segment.blocks(bounds -> bounds.overlaps(range));
    segment.corruptionDetector().run(() -> blocks.forEach(block -> rollUp(block, range, into)));
  }

  private void rollUp(Block block, TimeRange range, SpanRollups into) {
    long[] rowStarts = block.starts();
    long[] durations = block.numbers(Section.DURATIONS);
    BitSet skipped = hidden.of(block);
    for (int row = 0; row < rowStarts.length; row++) {
      if (range.contains(rowStarts[row]) && !skipped.get(row)) {
        into.add(block.shape(row).rollupKey(), rowStarts[row], Math.max(0, durations[row]));
      }
    }
  }
}
