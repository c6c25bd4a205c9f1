package io.meshspan.store.segment;

import io.meshspan.store.model.Span;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Reads all traces of a segment, oldest first. */
final class ForwardTraceScan implements Iterator<TracePart> {
  private final Segment segment;
  private final Iterator<Block> blocks;
  private BlockTraceReader traces;
  private Iterator<List<Span>> spans = Collections.emptyIterator();
  private int nextTrace;

  ForwardTraceScan(Segment segment) {
    this.segment = segment;
    this.blocks = segment.blocks(bounds -> true).iterator();
  }

  @Override
  public boolean hasNext() {
    while (!spans.hasNext() && blocks.hasNext()) {
      traces = new BlockTraceReader(segment, blocks.next());
      spans = traces.inOrder();
      nextTrace = 0;
    }
    return spans.hasNext();
  }

  @Override
  public TracePart next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no trace is left");
    }
    int trace = nextTrace++;
    List<Span> of = spans.next();
    return new TracePart(traces.id(trace), traces.start(trace), () -> of);
  }
}
