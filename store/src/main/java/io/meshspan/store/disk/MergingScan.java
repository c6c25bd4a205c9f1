package io.meshspan.store.disk;

import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.TracePart;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Merges the parts of traces from all sources and visits complete traces, newest first. A source
 * sorts a part by its own first span; a trace that began earlier in another source is put back.
 */
final class MergingScan {
  /** Marks a complete trace that was put back. */
  private static final Iterator<TracePart> COMPLETE = List.<TracePart>of().iterator();

  private final List<TraceSource> sources;
  private final PriorityQueue<Turn> turns =
      new PriorityQueue<>(Comparator.comparing((Turn turn) -> turn.part.position()));
  private final BlockCache cache = new BlockCache();
  private final Set<TraceId> mayRepeat = new HashSet<>();

  private MergingScan(List<TraceSource> sources) {
    this.sources = sources;
  }

  static void run(Snapshot view, TraceFilter filter, TraceVisitor visitor) {
    MergingScan scan = new MergingScan(view.sources());
    BooleanSupplier shouldContinue = () -> visitor.onIdle() == TraceVisitor.Next.CONTINUE;
    for (TraceSource source : scan.sources) {
      scan.nextOf(
          source.newestFirst(filter, id -> scan.isElsewhere(id, source), shouldContinue), source);
    }
    scan.run(filter, visitor);
  }

  private boolean isElsewhere(TraceId id, TraceSource here) {
    for (TraceSource source : sources) {
      if (source != here && source.partsOf(id) > 0) {
        return true;
      }
    }
    return false;
  }

  private void nextOf(Iterator<TracePart> rest, TraceSource source) {
    if (rest.hasNext()) {
      turns.add(new Turn(rest.next(), source, rest));
    }
  }

  private void run(TraceFilter filter, TraceVisitor visitor) {
    while (!turns.isEmpty() && visitor.onIdle() == TraceVisitor.Next.CONTINUE) {
      Turn turn = turns.poll();
      if (turn.isComplete()) {
        if (show(turn.part.id(), turn.part.spans().get(), filter, visitor)) {
          return;
        }
        continue;
      }
      nextOf(turn.rest, turn.source);
      TracePart part = turn.part;
      if (mayRepeat.contains(part.id())) {
        continue;
      }
      List<Span> all = complete(turn);
      long start = all.get(0).startEpochNanos();
      if (start < part.startEpochNanos()) {
        turns.add(new Turn(new TracePart(part.id(), start, () -> all), turn.source, COMPLETE));
      } else if (show(part.id(), all, filter, visitor)) {
        return;
      }
    }
  }

  private List<Span> complete(Turn turn) {
    TraceId id = turn.part.id();
    List<Span> here = turn.part.spans().get();
    // A new earlier span moves a trace of the active memtable behind its current position.
    if (turn.source == sources.get(0)) {
      mayRepeat.add(id);
    }
    if (TraceParts.count(sources, id) <= 1) {
      return here;
    }
    mayRepeat.add(id);
    List<Span> all = new ArrayList<>();
    for (TraceSource source : sources) {
      boolean isAllOfIt = source == turn.source && source.partsOf(id) == 1;
      all.addAll(isAllOfIt ? here : source.spansOf(id, cache));
    }
    SpanVersions.removeReplaced(all);
    all.sort(Trace.BY_START);
    return all;
  }

  private static boolean show(
      TraceId id, List<Span> spans, TraceFilter filter, TraceVisitor visitor) {
    Trace trace = new Trace(id, spans);
    return filter.matches(trace) && visitor.visit(trace) == TraceVisitor.Next.STOP;
  }

  /** The next part of a source, and those behind it. */
  private record Turn(TracePart part, TraceSource source, Iterator<TracePart> rest) {
    boolean isComplete() {
      return rest == COMPLETE;
    }
  }
}
