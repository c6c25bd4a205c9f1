package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.rhythm.Rhythm;
import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.model.names.KindNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** What a group's reports show over time: its activity, waiting partitions and growing backlogs. */
final class GroupProgress {
  /** A member that has committed a backlog within this time is still working on it. */
  private static final long BUSY = MINUTE;

  private final BiFunction<String, String, Rhythm> rhythms;
  private final GroupPresence presence;
  private final InputSurge surge;
  private final Backlogs backlogs = new Backlogs();
  private final Map<String, PartitionProgress> byPartition = new HashMap<>();
  private final Map<Optional<GroupMember>, Long> busyAt = new HashMap<>();
  private List<PartitionProgress> current = List.of();
  private Set<String> droppedTopics = Set.of();
  private long at = NEVER;
  private long end;
  private long endWhenActive;

  /** Takes the group's rhythms, by the kind of finding and a detail. */
  GroupProgress(BiFunction<String, String, Rhythm> rhythms) {
    this.rhythms = rhythms;
    this.presence = new GroupPresence(rhythms.apply(KindNames.EMPTY_GROUP, ""));
    this.surge = new InputSurge(rhythms.apply(KindNames.LAGGING_GROUP, ""));
  }

  /**
   * Adds a report.
   *
   * @param isLagging whether a growing backlog is reported already, as after a restart of the
   *     backend
   */
  void add(GroupLag group, GroupLimits limits, boolean isLagging) {
    long elapsed = group.at() - at;
    at = group.at();
    boolean hasMembers = group.hasMembers();
    boolean isActive = updatePartitions(group) || hasMembers;
    long activeTime = 0;
    if (isActive) {
      // Without members, only commits show that it runs.
      activeTime = hasMembers ? elapsed : Math.min(at - presence.run().until(), MINUTE);
      presence.active(at, hasMembers);
    } else {
      presence.absent(at, group.idleNanos());
    }
    int starts = presence.takeStarts();
    for (PartitionProgress each : current) {
      if (isQueued(each) && !each.isBlocked() && !each.isStuck(at, limits.stuckFor())) {
        each.restartWait(at);
      }
      each.addActivity(activeTime, starts, at);
    }
    if (isActive) {
      droppedTopics = group.memberCount() > 0 ? Set.of() : findDroppedTopics(group);
    }
    addOffsets(group, isActive, limits.growingLag(), isLagging);
  }

  /** A member with a backlog reads one partition after the other. */
  private boolean isQueued(PartitionProgress partition) {
    Long busy = busyAt.isEmpty() ? null : busyAt.get(partition.lag().owner());
    return busy != null && !partition.pace().hasCommittedWithin(at - busy, at);
  }

  /** Returns true if any offset has moved. */
  private boolean updatePartitions(GroupLag group) {
    // A single report may lack a partition.
    byPartition.values().removeIf(each -> at - each.seenAt() > ConsumerCluster.CURRENT_NANOS);
    busyAt.values().removeIf(each -> at - each > BUSY);
    current = new ArrayList<>(group.partitions().size());
    boolean hasMoved = false;
    for (PartitionLag lag : group.partitions()) {
      PartitionProgress progress =
          byPartition.computeIfAbsent(lag.partition(), any -> newProgress(lag, group));
      current.add(progress);
      if (progress.update(lag, at)) {
        hasMoved = true;
        if (lag.nanos() >= PartitionProgress.BEHIND) {
          busyAt.put(lag.owner(), at);
        }
      }
    }
    return hasMoved;
  }

  private PartitionProgress newProgress(PartitionLag lag, GroupLag group) {
    boolean isRunning = group.hasMembers() && group.idleNanos() < HOUR;
    return new PartitionProgress(
        lag,
        new CommitPace(rhythms.apply(KindNames.STUCK_CONSUMER, lag.topic())),
        isRunning ? Math.max(0, group.idleNanos()) : 0);
  }

  /**
   * A group without known members shows no subscription. It may have dropped a topic for which it
   * commits nothing.
   */
  private Set<String> findDroppedTopics(GroupLag group) {
    Set<String> dropped = new HashSet<>();
    Set<String> read = new HashSet<>();
    for (PartitionProgress each : current) {
      long idle = each.lag().idleSeconds();
      boolean isCommitted =
          each.pace().hasCommittedWithin(PartitionProgress.STALLED, at)
              || (idle >= 0 && idle <= (group.idleNanos() + PartitionProgress.STALLED) / SECOND);
      (isCommitted ? read : dropped).add(each.lag().topic());
    }
    dropped.removeAll(read);
    return read.isEmpty() && group.hasMembers() ? Set.of() : dropped;
  }

  private void addOffsets(GroupLag group, boolean isActive, long minLag, boolean isLagging) {
    List<PartitionProgress> read = new ArrayList<>(current.size());
    long committed = 0;
    end = 0;
    for (PartitionProgress each : current) {
      if (each.lag().isKnown()) {
        committed += each.lag().committed();
        end += each.lag().committed() + each.lag().waiting();
        if (!mayBeDropped(each)) {
          read.add(each);
        }
      }
    }
    // The lag of a batch job reaches its pause.
    backlogs.add(
        read,
        group.nanos() < minLag ? minLag : Math.max(minLag, presence.usualPause(at) / 4 * 5),
        isLagging,
        at);
    surge.add(committed, end, group.nanos(), at);
    if (isActive) {
      endWhenActive = end;
    }
    if (isActive && !read.isEmpty()) {
      presence.run().addOffsets(committed, end);
    }
  }

  boolean mayBeDropped(PartitionProgress partition) {
    return !droppedTopics.isEmpty() && droppedTopics.contains(partition.lag().topic());
  }

  /**
   * Whether the last report suggests that a record had waited this long at a later time, without a
   * commit.
   */
  boolean hasStalled(long nanos, long later) {
    // Records that were read before are committed, and that is reported, within about 20 s.
    return current.stream()
        .anyMatch(
            each ->
                each.lag().isBehind()
                    && each.lag().nanos() + later - at >= nanos / 4 * 3
                    && !each.pace().hasCommittedWithin(nanos / 4 * 3 - 20 * SECOND, later));
  }

  GroupPresence presence() {
    return presence;
  }

  InputSurge surge() {
    return surge;
  }

  List<PartitionProgress> partitions() {
    return current;
  }

  Backlogs backlogs() {
    return backlogs;
  }

  /** The records that have arrived since the group was last active. */
  long arrivedSinceActive() {
    return end - endWhenActive;
  }
}
