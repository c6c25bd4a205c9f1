package io.meshspan.store.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges the fragments of one batch with stored spans, trace by trace. Fragments with the same id
 * are one span, unless their kind, service, local address, port or {@link SpanFragment#shared}
 * differ. Fragments have no links, trace state, flags or dropped counts. Not thread-safe.
 */
public final class FragmentMerger {
  // Limits for all spans with one id. They bound the work per fragment, since a merge copies the
  // span.
  private static final int MAX_FRAGMENTS = 1_024;
  private static final long MAX_HEAP_BYTES = 4L << 20;

  private final List<Span> completed = new ArrayList<>();
  private int added;
  private int beyondTraceLimit;
  private int beyondFragmentLimit;

  /**
   * The change of a trace.
   *
   * @param replaced stored spans, each of which has a new version in {@code written}
   * @param written new spans and new versions
   */
  public record Change(List<Span> replaced, List<Span> written) {}

  /**
   * Merges the fragments of one trace.
   *
   * @param stored its current spans; at least those with the ids of the fragments
   * @param room how many more spans the trace may have
   */
  public Change merge(List<Span> stored, List<Span> fragments, int room) {
    Map<SpanId, List<Slot>> byId = new LinkedHashMap<>();
    fragments.forEach(fragment -> byId.putIfAbsent(fragment.spanId(), new ArrayList<>(1)));
    Set<Span.Identity> whole = new HashSet<>();
    for (Span span : stored) {
      List<Slot> slots = byId.get(span.spanId());
      if (slots != null && span.fragment().isPresent()) {
        slots.add(new Slot(new PartialSpan(span)));
      } else if (slots != null) {
        whole.add(span.identity());
      }
    }
    int addedBefore = added;
    for (Span fragment : fragments) {
      if (!whole.contains(fragment.identity())) {
        add(
            new PartialSpan(asOneFragment(fragment)),
            byId.get(fragment.spanId()),
            room - (added - addedBefore));
      }
    }
    Change change = new Change(new ArrayList<>(), new ArrayList<>());
    byId.values().forEach(slots -> slots.forEach(slot -> collect(slot, change)));
    return change;
  }

  /** Returns true if a span is not a fragment, or is one with a known start and end. */
  public static boolean isComplete(Span span) {
    return span.fragment().isEmpty() || new PartialSpan(span).isComplete();
  }

  /** A merged span from another store counts as one fragment, as it does when a log is replayed. */
  private static Span asOneFragment(Span span) {
    SpanFragment fragment = span.fragment().orElseThrow();
    return fragment.merged().isEmpty()
        ? span
        : span.with(new SpanFragment(fragment.start(), fragment.end(), fragment.shared()));
  }

  private void add(PartialSpan fragment, List<Slot> slots, int room) {
    Slot target = null;
    int fragments = 1;
    long bytes = fragment.bytes();
    for (Slot slot : slots) {
      if (slot.current.contains(fragment)) {
        return;
      }
      // A fragment that matches both sides of a call goes to the earlier one.
      if (slot.current.matches(fragment)
          && (target == null
              || Trace.BY_START.compare(slot.current.span(), target.current.span()) < 0)) {
        target = slot;
      }
      fragments += slot.current.fragments();
      bytes += slot.current.bytes();
    }
    if (fragments > MAX_FRAGMENTS || (fragments > 1 && bytes > MAX_HEAP_BYTES)) {
      beyondFragmentLimit++;
    } else if (target != null) {
      target.current = target.current.merge(fragment);
    } else if (room <= 0) {
      beyondTraceLimit++;
    } else {
      slots.add(new Slot(Optional.empty(), fragment));
      added++;
    }
  }

  private void collect(Slot slot, Change change) {
    if (slot.current.fragments() > slot.stored.map(PartialSpan::fragments).orElse(0)) {
      slot.stored.ifPresent(before -> change.replaced().add(before.span()));
      change.written().add(slot.current.span());
      if (slot.current.isComplete() && slot.stored.filter(PartialSpan::isComplete).isEmpty()) {
        completed.add(slot.current.span());
      }
    }
  }

  /** The spans whose fragments now have a start and an end, for the first time. */
  public List<Span> completed() {
    return completed;
  }

  /** How many new spans the fragments have made. */
  public int added() {
    return added;
  }

  public int beyondTraceLimit() {
    return beyondTraceLimit;
  }

  public int beyondFragmentLimit() {
    return beyondFragmentLimit;
  }

  /** A span before and during the batch. */
  private static final class Slot {
    private final Optional<PartialSpan> stored;
    private PartialSpan current;

    Slot(PartialSpan stored) {
      this(Optional.of(stored), stored);
    }

    Slot(Optional<PartialSpan> stored, PartialSpan current) {
      this.stored = stored;
      this.current = current;
    }
  }
}
