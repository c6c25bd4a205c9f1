package io.meshspan.store.segment;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** The shapes of a segment's rows that are not hidden, cached until those change. Thread-safe. */
final class VisibleShapes {
  private final Segment segment;
  private volatile Cached cached = new Cached(-1, new BitSet());

  /** The numbers of the shapes, for one version of {@link HiddenRows}. */
  private record Cached(long version, BitSet numbers) {}

  VisibleShapes(Segment segment) {
    this.segment = segment;
  }

  List<SpanShape> get() {
    Cached visible = cached;
    if (visible.version() != segment.hiddenVersion()) {
      visible = new Cached(segment.hiddenVersion(), new BitSet());
      for (Block block : segment.blocks(bounds -> true)) {
        long[] shapes = block.numbers(Section.SHAPES);
        BitSet skipped = segment.hiddenRows(block);
        for (int row = 0; row < shapes.length; row++) {
          if (!skipped.get(row)) {
            visible
                .numbers()
                .set(Objects.checkIndex((int) shapes[row], block.tables().shapes().size()));
          }
        }
      }
      cached = visible;
    }
    return visible.numbers().stream().mapToObj(segment.tables().shapes()::get).toList();
  }
}
