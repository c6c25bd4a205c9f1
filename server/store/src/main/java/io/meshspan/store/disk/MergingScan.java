package io.meshspan.store.disk;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.TraceMatcher;
import io.meshspan.store.segment.TracePart;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A k-way merge of the trace parts of all sources, which visits complete traces, newest first. A
 * source sorts each part by its own first span. If the complete trace starts earlier, it is
 * requeued at that time.
 */
final class MergingScan {
  /** Marks a complete trace that was requeued. */
  private static final Iterator<TracePart> COMPLETE = List.<TracePart>of().iterator();

  private final TraceLocator locator;
  private final Queue<TraceSource> unopened;
  private final PriorityQueue<Cursor> cursors =
      new PriorityQueue<>(Comparator.comparing((Cursor cursor) -> cursor.part.position()));
  private final BlockCache cache = new BlockCache();
  private final Set<TraceId> mayRepeat = new HashSet<>();

  private final Map<Segment, TraceMatcher> relatives = new HashMap<>();

  /** The caller needs only traces with a span that matches this. */
  private final Optional<SpanPredicate> relative;

  private MergingScan(Snapshot snapshot, SpanPredicate predicate) {
    this.relative = relativeOf(predicate);
    this.locator = new TraceLocator(snapshot);
    this.unopened =
        snapshot.sources().stream()
            .sorted(Comparator.comparingLong(TraceSource::latestPartStart).reversed())
            .collect(Collectors.toCollection(ArrayDeque::new));
  }

  static void run(Snapshot snapshot, TraceFilter filter, TraceVisitor visitor) {
    new MergingScan(snapshot, filter.predicate()).run(filter, visitor);
  }

  /** The condition on another span of the trace, if the predicate has such a hint. */
  static Optional<SpanPredicate> relativeOf(SpanPredicate predicate) {
    if (predicate instanceof SpanPredicate.All all) {
      return all.of().stream().flatMap(each -> relativeOf(each).stream()).findFirst();
    }
    return predicate instanceof SpanPredicate.WithRelative hint
        ? Optional.of(hint.relative())
        : Optional.empty();
  }

  /**
   * Opens the sources that may have the next part, so that a search that ends early does not read
   * older segments.
   */
  private boolean hasNext(TraceFilter filter, TraceVisitor visitor) {
    BooleanSupplier shouldContinue = () -> visitor.onIdle() == TraceVisitor.Next.CONTINUE;
    while (!unopened.isEmpty()
        && (cursors.isEmpty()
            || unopened.peek().latestPartStart() >= cursors.peek().part.startEpochNanos())) {
      if (!shouldContinue.getAsBoolean()) {
        return false;
      }
      TraceSource source = unopened.remove();
      advance(source.newestFirst(filter, id -> isElsewhere(id, source), shouldContinue), source);
    }
    return !cursors.isEmpty() && shouldContinue.getAsBoolean();
  }

  private boolean isElsewhere(TraceId id, TraceSource here) {
    for (TraceSource source : locator.sourcesOf(id, here)) {
      if (source != here && source.partsOf(id) > 0) {
        return true;
      }
    }
    return false;
  }

  private void advance(Iterator<TracePart> rest, TraceSource source) {
    if (rest.hasNext()) {
      cursors.add(new Cursor(rest.next(), source, rest));
    }
  }

  private void run(TraceFilter filter, TraceVisitor visitor) {
    while (hasNext(filter, visitor)) {
      Cursor cursor = cursors.poll();
      if (cursor.isComplete()) {
        if (visitorStopsAt(cursor.part.id(), cursor.part.spans().get(), filter, visitor)) {
          return;
        }
        continue;
      }
      advance(cursor.rest, cursor.source);
      TracePart part = cursor.part;
      if (mayRepeat.contains(part.id()) || lacksRelative(part.id(), cursor.source)) {
        continue;
      }
      List<Span> all = complete(cursor);
      long start = all.get(0).startEpochNanos();
      if (start < part.startEpochNanos()) {
        cursors.add(
            new Cursor(new TracePart(part.id(), start, () -> all), cursor.source, COMPLETE));
      } else if (visitorStopsAt(part.id(), all, filter, visitor)) {
        return;
      }
    }
  }

  /** A block cannot decide this for a split trace, and building the trace costs far more. */
  private boolean lacksRelative(TraceId id, TraceSource here) {
    return relative.isPresent()
        && isElsewhere(id, here)
        && locator.sourcesOf(id, here).stream()
            .noneMatch(source -> source.partsOf(id) > 0 && hasRelative(source, id));
  }

  private boolean hasRelative(TraceSource source, TraceId id) {
    return source instanceof Segment segment
        ? relatives
            .computeIfAbsent(segment, any -> new TraceMatcher(segment, relative.get()))
            .matches(id)
        : source.spansOf(id).stream().anyMatch(relative.get()::test);
  }

  private List<Span> complete(Cursor cursor) {
    TraceId id = cursor.part.id();
    List<Span> here = cursor.part.spans().get();
    List<TraceSource> sources = locator.sourcesOf(id, cursor.source);
    if (TraceParts.count(sources, id) <= 1) {
      return here;
    }
    mayRepeat.add(id);
    List<Span> all = new ArrayList<>();
    for (TraceSource source : sources) {
      boolean isAlreadyRead = source == cursor.source && source.partsOf(id) == 1;
      all.addAll(isAlreadyRead ? here : source.spansOf(id, cache));
    }
    SpanVersions.removeReplaced(all);
    all.sort(Trace.BY_START);
    return all;
  }

  private static boolean visitorStopsAt(
      TraceId id, List<Span> spans, TraceFilter filter, TraceVisitor visitor) {
    Trace trace = new Trace(id, spans);
    return filter.matches(trace) && visitor.visit(trace) == TraceVisitor.Next.STOP;
  }

  /** The current trace part of a source, and an iterator over the remaining ones. */
  private record Cursor(TracePart part, TraceSource source, Iterator<TracePart> rest) {
    boolean isComplete() {
      return rest == COMPLETE;
    }
  }
}
