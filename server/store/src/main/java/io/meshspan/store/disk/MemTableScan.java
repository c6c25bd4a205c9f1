package io.meshspan.store.disk;

import io.meshspan.store.segment.TracePart;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The matching traces of a memtable. */
final class MemTableScan implements Iterator<TracePart> {
  /** Skipping a trace is much cheaper than calling {@code shouldContinue}. */
  private static final int TRACES_BETWEEN_CHECKS = 64;

  private final Iterator<MemTableTrace> traces;
  private final Predicate<MemTableTrace> matches;
  private final BooleanSupplier shouldContinue;
  private int seen;
  private TracePart next;

  MemTableScan(
      Iterator<MemTableTrace> traces,
      Predicate<MemTableTrace> matches,
      BooleanSupplier shouldContinue) {
    this.traces = traces;
    this.matches = matches;
    this.shouldContinue = shouldContinue;
  }

  @Override
  public boolean hasNext() {
    while (next == null
        && traces.hasNext()
        && (seen % TRACES_BETWEEN_CHECKS != 0 || shouldContinue.getAsBoolean())) {
      MemTableTrace trace = traces.next();
      seen++;
      next = matches.test(trace) ? trace.part() : null;
    }
    return next != null;
  }

  @Override
  public TracePart next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no trace is left");
    }
    TracePart part = next;
    next = null;
    return part;
  }
}
