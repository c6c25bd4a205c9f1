package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.model.TraceId;
import java.util.BitSet;

/**
 * Tests on columns whether a segment has a matching span of a trace. Each block is evaluated once.
 * Not thread-safe.
 */
public final class TraceMatcher {
  private final Segment segment;
  private final CompiledPredicate predicate;
  private final BitSet evaluatedBlocks = new BitSet();
  private final BitSet matchingParts = new BitSet();

  public TraceMatcher(Segment segment, SpanPredicate predicate) {
    this.segment = segment;
    this.predicate =
        CompiledPredicate.of(predicate, segment.tables(), CompiledPredicate.CompleteTraces.NONE);
  }

  /** Hidden spans also count. */
  public boolean matches(TraceId id) {
    for (int part : segment.partNumbers(id)) {
      int block = segment.index().blockOf(part);
      if (!evaluatedBlocks.get(block)) {
        segment
            .corruptionDetector()
            .run(() -> segment.block(block, segment.tables()).ifPresent(this::evaluate));
        evaluatedBlocks.set(block);
      }
      if (matchingParts.get(part)) {
        return true;
      }
    }
    return false;
  }

  private void evaluate(Block block) {
    int[] parts = block.parts();
    predicate.rows(block).stream().forEach(row -> matchingParts.set(parts[row]));
  }
}
