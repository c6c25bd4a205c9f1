package io.meshspan.store.disk;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.SpanVersions;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Combines the parts of a trace, which may have several versions of a span. */
final class TraceParts {
  private TraceParts() {}

  /** The number of parts of a trace in these sources. */
  static int count(List<? extends TraceSource> sources, TraceId id) {
    int parts = 0;
    for (TraceSource source : sources) {
      parts += source.partsOf(id);
    }
    return parts;
  }

  /**
   * The sources with a part of any of these traces. Probing one source for all of them lets the
   * processor overlap its cache misses.
   */
  static List<TraceSource> withAnyOf(Collection<? extends TraceSource> sources, TraceId[] ids) {
    List<TraceSource> holders = new ArrayList<>();
    for (TraceSource source : sources) {
      for (TraceId id : ids) {
        if (source.partsOf(id) > 0) {
          holders.add(source);
          break;
        }
      }
    }
    return holders;
  }

  /** The latest version of each span in these sources, in the order of their start. */
  static List<Span> join(Collection<? extends TraceSource> sources, TraceId id) {
    return join(sources, id, new BlockCache(), Long.MAX_VALUE);
  }

  /**
   * Like {@link #join(Collection, TraceId)}, with a cache for callers that read many traces.
   *
   * @throws IllegalStateException if the spans take more heap than this
   */
  static List<Span> join(
      Collection<? extends TraceSource> sources, TraceId id, BlockCache cache, long maxBytes) {
    List<Span> spans = new ArrayList<>();
    int found = 0;
    long bytes = 0;
    for (TraceSource source : sources) {
      List<Span> part = source.spansOf(id, cache);
      found += spans.addAll(part) ? 1 : 0;
      bytes += part.stream().mapToLong(SpanHeapUsage::ofOwn).sum();
      if (bytes > maxBytes) {
        throw new IllegalStateException("trace " + id + " is too large for the heap; raise -Xmx");
      }
    }
    if (found > 1) {
      SpanVersions.removeReplaced(spans);
      spans.sort(Trace.BY_START);
    }
    return spans;
  }

  /**
   * Recomputes which spans of a trace are hidden: those that have a newer version in any source.
   */
  static void hideReplaced(List<TraceSource> sources, TraceId id) {
    List<TraceSource> holders = sources.stream().filter(each -> each.partsOf(id) > 0).toList();
    if (holders.size() == 1) {
      holders.get(0).hide(id, new BitSet());
      return;
    }
    List<List<Span>> parts = holders.stream().map(each -> each.spansOf(id)).toList();
    Predicate<Span> isReplaced =
        SpanVersions.replacedIn(parts.stream().flatMap(List::stream).toList());
    for (int i = 0; i < holders.size(); i++) {
      BitSet hidden = new BitSet();
      for (int span = 0; span < parts.get(i).size(); span++) {
        hidden.set(span, isReplaced.test(parts.get(i).get(span)));
      }
      holders.get(i).hide(id, hidden);
    }
  }
}
