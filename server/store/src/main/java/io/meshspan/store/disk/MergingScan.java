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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Merges the parts of traces from all sources and visits complete traces, newest first. A source
 * sorts a part by its own first span; a trace that began earlier in another source is put back.
 */
final class MergingScan {
  /** Marks a complete trace that was put back. */
  private static final Iterator<TracePart> COMPLETE = List.<TracePart>of().iterator();

  private final TraceSource active;
  private final TraceLocator locator;
  private final Queue<TraceSource> unopened;
  private final PriorityQueue<Turn> turns =
      new PriorityQueue<>(Comparator.comparing((Turn turn) -> turn.part.position()));
  private final BlockCache cache = new BlockCache();
  private final Set<TraceId> mayRepeat = new HashSet<>();

  private MergingScan(Snapshot view) {
    this.active = view.active();
    this.locator = new TraceLocator(view);
    this.unopened =
        view.sources().stream()
            .sorted(Comparator.comparingLong(TraceSource::latestPartStart).reversed())
            .collect(Collectors.toCollection(ArrayDeque::new));
  }

  static void run(Snapshot view, TraceFilter filter, TraceVisitor visitor) {
    new MergingScan(view).run(filter, visitor);
  }

  /**
   * Opens the sources that may have the next part, so that a search that ends early does not read
   * older segments.
   */
  private boolean hasNext(TraceFilter filter, TraceVisitor visitor) {
    BooleanSupplier shouldContinue = () -> visitor.onIdle() == TraceVisitor.Next.CONTINUE;
    while (!unopened.isEmpty()
        && (turns.isEmpty()
            || unopened.peek().latestPartStart() >= turns.peek().part.startEpochNanos())) {
      if (!shouldContinue.getAsBoolean()) {
        return false;
      }
      TraceSource source = unopened.remove();
      nextOf(source.newestFirst(filter, id -> isElsewhere(id, source), shouldContinue), source);
    }
    return !turns.isEmpty() && shouldContinue.getAsBoolean();
  }

  private boolean isElsewhere(TraceId id, TraceSource here) {
    for (TraceSource source : locator.sourcesOf(id, here)) {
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
    while (hasNext(filter, visitor)) {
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
    if (turn.source == active) {
      mayRepeat.add(id);
    }
    List<TraceSource> sources = locator.sourcesOf(id, turn.source);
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
