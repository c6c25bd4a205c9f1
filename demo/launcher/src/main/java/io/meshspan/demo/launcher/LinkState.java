package io.meshspan.demo.launcher;

import java.time.Duration;
import java.util.List;

/**
 * The state of a link, in both directions.
 *
 * @param loss share of frames that are dropped, 0 to 1
 */
record LinkState(Duration delay, double loss, boolean isCut) {
  /** The state of a link such as {@code node-1--node-2} under the active faults. */
  static LinkState of(String link, List<Fault> active) {
    List<String> ends = Fault.ends(link);
    Duration delay = Duration.ZERO;
    double loss = 0;
    boolean isCut = arePartitioned(ends.get(0), ends.get(1), active);
    for (Fault fault : active) {
      if (fault.target().equals(link)) {
        delay = fault.kind() == FaultKind.DELAY ? delay.plus(fault.delay()) : delay;
        loss = fault.kind() == FaultKind.DROP ? fault.share() : loss;
        isCut |= fault.kind() == FaultKind.CUT;
      }
    }
    return new LinkState(delay, loss, isCut);
  }

  static boolean arePartitioned(String one, String other, List<Fault> active) {
    return active.stream()
        .filter(it -> it.kind() == FaultKind.PARTITION || it.kind() == FaultKind.STALE_READ)
        .anyMatch(fault -> fault.group().contains(one) != fault.group().contains(other));
  }
}
