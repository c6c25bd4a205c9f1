package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.util.HashMap;
import java.util.Map;

/**
 * The processes that report an invariant's attribute under one group's name. Equal names do not
 * prove that their values are comparable: there may be two clusters of that name, the cluster may
 * have been set up again, and hashes depend on a key.
 */
final class ComparedGroup {
  private static final int MAX_PROCESSES = 2_000;

  /** A running process reports within three batches of an exporter with default settings. */
  private static final long CONCURRENT = 15 * SECOND;

  /** The conflicts between two clusters have expired by this time after one of them stops. */
  private static final long AFTER_OVERLAP = 2 * MINUTE;

  /** The key of a finding about the whole group. */
  final FindingKey findingKey;

  final Memberships memberships = new Memberships();

  // How many keys it has had, and how many of them from several nodes.
  long keys;
  long sharedKeys;

  long usedAt = NEVER;

  /** When a violation within one cluster was last seen, by its spans' clocks. */
  long violatedUntil = NEVER;

  /** When two hashes last differed that may have different keys. */
  long unknownKeyAt = NEVER;

  private final BoundedMap<ProcessRun, ComparedProcess> processes;
  private int lastNumber;
  private long longestSilence;
  private long overlapAt = NEVER;

  /** Counts the times that it has begun again. Only the values of one run are compared. */
  int run;

  // For rising keys: the highest of this run, and the end of the run before.
  private double highest = Double.NEGATIVE_INFINITY;
  private long highestEnd;
  private long previousRunEnd = Long.MIN_VALUE;

  ComparedGroup(FindingKey findingKey, Runnable onDropped) {
    this.findingKey = findingKey;
    this.processes = new BoundedMap<>(MAX_PROCESSES, each -> each.usedAt, onDropped);
  }

  ComparedProcess onSpan(ProcessRun run, String memberId, long end, long now) {
    long silence = usedAt == NEVER ? 0 : now - usedAt;
    boolean isNamed = findingKey.subjects().size() > 1;
    if (isNamed && longestSilence > 0 && silence > Math.max(MINUTE, 10 * longestSilence)) {
      // It may have been deleted. Memberships stay: one network fault can cause a gap and a split.
      processes.values().clear();
      beginRun(Long.MIN_VALUE);
      longestSilence = 0;
    } else {
      longestSilence = Math.max(longestSilence, silence);
    }
    ComparedProcess process = processes.get(run);
    if (process == null) {
      process = new ComparedProcess(run, ++lastNumber);
      for (ComparedProcess earlier : processes.values()) {
        if (earlier.run.node().equals(run.node())) {
          process.clockOffset = Math.min(process.clockOffset, earlier.clockOffset);
        }
      }
      processes.put(run, process, now);
    }
    Node node = run.node();
    String nodeId = node.key().isNamed() ? node.key().id() : node.name();
    process.memberId = memberId.isEmpty() ? nodeId : memberId;
    process.earlierClockOffset =
        process.usedAt == now ? process.earlierClockOffset : process.clockOffset;
    process.clockOffset = Math.min(process.clockOffset, now - end);
    process.usedAt = now;
    usedAt = now;
    return process;
  }

  /** Begins a new run, such as a training, if a key falls. Returns false for a late span. */
  boolean addRising(double index, long start, ReportedValue value) {
    ComparedProcess sender = value.sender();
    boolean isRepeated =
        sender.keyRun == run
            && start > sender.value.end()
            && (index < sender.index
                || (index == sender.index && !value.value().equals(sender.value.value())));
    if (isRepeated || (index < highest && start > highestEnd)) {
      beginRun(Math.min(highestEnd, start));
    }
    if (value.end() <= previousRunEnd) {
      return false;
    }
    if (index > highest) {
      highest = index;
      highestEnd = value.end();
    }
    sender.keyRun = run;
    sender.index = index;
    sender.value = value;
    return true;
  }

  private void beginRun(long previousEnd) {
    run++;
    previousRunEnd = previousEnd;
    highest = Double.NEGATIVE_INFINITY;
  }

  /** Whether two processes use one ID: in two clusters, or briefly after a restart. */
  boolean hasDuplicateIds() {
    Map<String, ComparedProcess> byId = new HashMap<>();
    boolean hasDuplicates = false;
    for (ComparedProcess each : processes.values()) {
      ComparedProcess other =
          usedAt - each.usedAt < CONCURRENT ? byId.put(each.memberId, each) : null;
      hasDuplicates |= other != null;
      overlapAt = other != null && other.run.overlaps(each.run) ? usedAt : overlapAt;
    }
    return hasDuplicates || usedAt - overlapAt < AFTER_OVERLAP;
  }

  /**
   * Whether the group has existed from one value to the other. If all its processes were replaced
   * in between, it may have been set up again, with terms and slots from the start.
   */
  boolean isContinuous(ReportedValue one, ReportedValue other) {
    ReportedValue first = one.end() <= other.end() ? one : other;
    ReportedValue last = one.end() <= other.end() ? other : one;
    boolean hasJoined =
        last.sender().run.isOnlyRunOfNamedNode() && first.sender().run.isOnlyRunOfNamedNode();
    return (hasJoined && first.node().isUp())
        || processes.values().stream()
            .map(each -> each.run)
            .anyMatch(
                run ->
                    run.hasRunBetween(first.end(), last.end())
                        && run.hasSentBetween(first.at(), last.at()));
  }

  /** Notes that two processes have sent an equal value. */
  void onAgreement(ReportedValue one, ReportedValue other) {
    if (one.isHashed() && one.sender().hashKey != other.sender().hashKey) {
      unknownKeyAt = NEVER;
      int key = Math.min(one.sender().hashKey, other.sender().hashKey);
      one.sender().hashKey = key;
      other.sender().hashKey = key;
    }
  }

  /** Whether two values differ, and not merely their hashes. */
  boolean differ(ReportedValue one, ReportedValue other) {
    if (one.value().equals(other.value())) {
      return false;
    }
    if (one.isHashed() != other.isHashed()
        || (one.isHashed() && one.sender().hashKey != other.sender().hashKey)) {
      unknownKeyAt = Math.max(unknownKeyAt, Math.max(one.at(), other.at()));
      return false;
    }
    return true;
  }
}
