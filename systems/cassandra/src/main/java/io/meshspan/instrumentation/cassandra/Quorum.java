package io.meshspan.instrumentation.cassandra;

import java.util.List;
import java.util.Map;

/** Decides whether the replicas of one token range have lost their majority. */
final class Quorum {
  private Quorum() {}

  /**
   * With one or two replicas, every restart takes the majority away. So one replica that has
   * stopped in order never counts.
   *
   * @param missing from {@link RingReports#missingPeers}
   */
  static boolean isLost(List<String> replicas, Map<String, Boolean> missing) {
    List<String> absent = replicas.stream().filter(missing::containsKey).toList();
    return 2 * absent.size() >= replicas.size()
        && (absent.size() > 1 || absent.stream().anyMatch(missing::get));
  }
}
