package io.meshspan.bench.faults;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happened in a run.
 *
 * @param withoutEffect faults that affected no operation; they and their findings are not scored
 * @param healthySubjects any finding about one of these is false, even as a consequence
 */
public record Timetable(
    Instant begin,
    Instant end,
    List<InjectedFault> faults,
    List<InjectedFault> withoutEffect,
    List<String> healthySubjects) {
  boolean covers(Instant time) {
    return !time.isBefore(begin) && !time.isAfter(end);
  }

  /** The start of the first fault, or the end of a run without one. */
  Instant healthyUntil() {
    return Stream.concat(faults.stream(), withoutEffect.stream())
        .map(InjectedFault::start)
        .min(Instant::compareTo)
        .orElse(end);
  }
}
