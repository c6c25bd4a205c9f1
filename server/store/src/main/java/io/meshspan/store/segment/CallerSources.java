package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The sources in which one query looks up the parents of spans. Thread-safe. */
public final class CallerSources {
  private final List<? extends TraceSource> all;
  private final List<Segment> segments;
  private final Set<Long> segmentNumbers;
  private long probesLeft;
  private SplitTraces split;

  /** Wraps all segments and memtables of a store. */
  public CallerSources(List<? extends TraceSource> all) {
    this.all = all;
    this.segments =
        all.stream().filter(Segment.class::isInstance).map(Segment.class::cast).toList();
    this.segmentNumbers = segments.stream().map(Segment::number).collect(Collectors.toSet());
    this.probesLeft = segments.stream().mapToLong(Segment::parts).sum();
  }

  List<? extends TraceSource> all() {
    return all;
  }

  Set<Long> segmentNumbers() {
    return segmentNumbers;
  }

  /**
   * Returns a test that passes every trace with several parts in the segments. It passes all traces
   * until probing the segments has cost more than building {@link SplitTraces}.
   *
   * @param probes the number of segment lookups that the caller needs without the test
   */
  synchronized Predicate<TraceId> mayBeSplit(long probes) {
    probesLeft -= probes;
    if (split == null && probesLeft < 0) {
      split = SplitTraces.of(segments);
    }
    return split == null ? id -> true : split::mayContain;
  }
}
