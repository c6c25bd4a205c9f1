package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recent processes of one node. Several may run at once: forked workers, or different services.
 */
final class ProcessRuns {
  private static final int MAX_RUNS = 32;

  /** An overlap is remembered this long, because an idle worker sends spans rarely. */
  private static final long OVERLAP_RETENTION = 10 * MINUTE;

  private final List<ProcessRun> runs = new ArrayList<>(2);
  private long overlappedAt = NEVER;

  /** Adds a run, and returns the run of the same service that it may replace. */
  Optional<ProcessRun> add(ProcessRun run) {
    Optional<ProcessRun> old = siblingsOf(run).max(Comparator.comparingLong(each -> each.lastEnd));
    if (runs.size() >= MAX_RUNS) {
      runs.remove(Collections.min(runs, Comparator.comparingLong(each -> each.lastSeenAt)));
    }
    runs.add(run);
    // A new process may deliver the spool of an earlier one.
    return old.filter(each -> each.firstEnd <= run.firstEnd);
  }

  private Stream<ProcessRun> siblingsOf(ProcessRun run) {
    return runs.stream()
        .filter(each -> !each.equals(run) && each.process.service().equals(run.process.service()));
  }

  int size() {
    return runs.size();
  }

  void remove(ProcessRun run) {
    runs.remove(run);
  }

  /** Whether a process of its service has started after it, and has not stopped. */
  boolean hasSuccessor(ProcessRun run) {
    return siblingsOf(run).anyMatch(each -> each.firstEnd > run.firstEnd && !each.hasStopped);
  }

  /** Whether the process before the newest one announced no stop. */
  boolean followsUnannouncedStop() {
    return runs.size() > 1 && !runs.get(runs.size() - 2).hasStopped;
  }

  /** Whether another process of its service has worked at the same time. */
  boolean overlapsAny(ProcessRun run) {
    return siblingsOf(run).anyMatch(each -> each.overlaps(run));
  }

  /** Whether the newest process has ended with an error, and no other one works. */
  boolean hasFailed(long now) {
    return !runs.isEmpty() && runs.get(runs.size() - 1).hasFailed && !hasWorkers(now);
  }

  /** Whether a process that serves has announced its start, and so would announce a scale-down. */
  boolean announcesStop() {
    return runs.stream().anyMatch(run -> run.hasServed && run.announcedEnd != NEVER);
  }

  void onStop() {
    runs.forEach(run -> run.hasStopped = true);
  }

  void onOverlap(long now) {
    overlappedAt = now;
  }

  /**
   * Returns true if processes have recently run concurrently. A new process is then not a restart.
   */
  boolean hasWorkers(long now) {
    return overlappedAt != NEVER && now - overlappedAt < OVERLAP_RETENTION;
  }
}
