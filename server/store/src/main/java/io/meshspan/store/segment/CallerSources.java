package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The sources in which one query looks up the parents of spans. Thread-safe. */
public final class CallerSources {
  private final List<? extends TraceSource> all;

  private final Set<Long> segmentNumbers;
  private final SplitTraces.Lazy split;

  /** Wraps all segments and memtables of a store. */
  public CallerSources(List<? extends TraceSource> all) {
    this.all = all;
    List<Segment> segments =
        all.stream().filter(Segment.class::isInstance).map(Segment.class::cast).toList();
    this.segmentNumbers = segments.stream().map(Segment::number).collect(Collectors.toSet());
    this.split = new SplitTraces.Lazy(segments);
  }

  List<? extends TraceSource> all() {
    return all;
  }

  Set<Long> segmentNumbers() {
    return segmentNumbers;
  }

  /** See {@link SplitTraces.Lazy#test}. */
  Predicate<TraceId> mayBeSplit(long lookups) {
    return split.test(lookups);
  }
}
