package io.meshspan.store.segment;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The sources in which the parents of one segment's spans are looked up.
 *
 * @param all the memtables and segments that may have parts of its traces, including itself
 * @param split covers at least those segments
 */
public record CallerSources(List<? extends TraceSource> all, SplitTraces.Lazy split) {
  CallerSources(List<Segment> segments) {
    this(segments, new SplitTraces.Lazy(segments));
  }

  Set<Long> segmentNumbers() {
    return all.stream()
        .filter(Segment.class::isInstance)
        .map(each -> ((Segment) each).number())
        .collect(Collectors.toSet());
  }
}
