package io.meshspan.store.segment;

import io.meshspan.store.model.Span;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Reads all traces of a segment, oldest first. */
final class ForwardTraceScan implements Iterator<TracePart> {
  private final Segment segment;
  private final Iterator<Block> blocks;
  private BlockTraces traces;
  private List<List<Span>> spans = List.of();
  private int nextTrace;

  ForwardTraceScan(Segment segment) {
    this.segment = segment;
    this.blocks = segment.blocks(bounds -> true).iterator();
  }

  @Override
  public boolean hasNext() {
    while (nextTrace == spans.size() && blocks.hasNext()) {
      traces = new BlockTraces(segment, blocks.next());
      spans = traces.makeAll();
      nextTrace = 0;
    }
    return nextTrace < spans.size();
  }

  @Override
  public TracePart next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no trace is left");
    }
    int trace = nextTrace++;
    List<Span> of = spans.get(trace);
    return new TracePart(traces.id(trace), traces.start(trace), () -> of);
  }
}
