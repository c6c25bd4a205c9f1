package io.meshspan.demo.launcher;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Faults that a demo starts by itself. */
interface FaultSchedule {
  /**
   * Returns the next fault once it is due.
   *
   * @param sinceReady time since all nodes were up
   * @param candidates returns the valid targets for a kind of fault
   */
  Optional<Fault> next(Duration sinceReady, Function<FaultKind, List<String>> candidates);

  static FaultSchedule none() {
    return (sinceReady, candidates) -> Optional.empty();
  }
}
