package io.meshspan.diagnosis.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The processes of one node. Several may run at once: forked workers, or different services. */
final class Runs {
  private static final int MAX_SERVICES = 16;

  private final Map<String, Run> latestByService = new HashMap<>(2);
  private boolean hasWorkers;

  /** Adds a run, and returns the one of its service that it may succeed. */
  Optional<Run> add(Run run) {
    if (latestByService.size() >= MAX_SERVICES) {
      latestByService.keySet().retainAll(Set.of(run.process.service()));
    }
    return Optional.ofNullable(latestByService.put(run.process.service(), run));
  }

  void remove(Run run) {
    latestByService.remove(run.process.service(), run);
  }

  boolean isLatest(Run run) {
    return run.equals(latestByService.get(run.process.service()));
  }

  void onStop() {
    latestByService.values().forEach(run -> run.hasStopped = true);
  }

  /** Two processes of one service have overlapped, so a new one says nothing about the others. */
  void onOverlap() {
    hasWorkers = true;
  }

  boolean hasWorkers() {
    return hasWorkers;
  }
}
