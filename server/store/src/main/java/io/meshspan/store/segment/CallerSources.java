package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Where one query looks for the callers of spans. Thread-safe. */
public final class CallerSources {
  private final List<? extends TraceSource> all;
  private final List<Segment> segments;
  private final Set<Long> segmentNumbers;
  private long probesLeft;
  private SplitTraces split;

  /** Takes all segments and memtables of a store. */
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
   * A test that passes all traces with several parts in the segments. It passes every trace until
   * asking the segments costs more than finding the {@link SplitTraces}.
   *
   * @param probes how often the caller would otherwise ask a segment for a trace
   */
  synchronized Predicate<TraceId> mayBeSplit(long probes) {
    probesLeft -= probes;
    if (split == null && probesLeft < 0) {
      split = SplitTraces.of(segments);
    }
    return split == null ? id -> true : split::mayContain;
  }
}
