package io.meshspan.model.consumers;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Computes the lag of one cluster's groups from the reports of coordinators and leaders. Add the
 * reports in the order of their times; a few seconds of disorder are tolerated. Not thread-safe.
 */
public final class ConsumerCluster {
  /** A group or partition that has not been reported for this long is no longer listed. */
  public static final long CURRENT_NANOS = Duration.ofSeconds(90).toNanos();

  public static final int MAX_GROUPS = 5_000;
  private static final int MAX_PARTITIONS = 50_000;
  private static final int MAX_POSITIONS = 200_000;
  private static final long KEPT = Duration.ofMinutes(15).toNanos();

  /** Each leader reports all its partitions within this time. */
  private static final long ALL_REPORTED = Duration.ofSeconds(10).toNanos();

  private final Map<String, PartitionLog> logs = new HashMap<>();
  private final Map<String, GroupReports> groups = new HashMap<>();
  private final Runnable onDropped;
  private int positions;
  private long evictedAt;
  private long firstLogAt = Long.MAX_VALUE;

  /**
   * Creates a cluster without reports.
   *
   * @param onDropped runs for each report that exceeds the limits on groups and partitions
   */
  public ConsumerCluster(Runnable onDropped) {
    this.onDropped = onDropped;
  }

  /** Returns a cluster that continues independently from this state. */
  public ConsumerCluster copy(Runnable onDroppedByCopy) {
    ConsumerCluster copy = new ConsumerCluster(onDroppedByCopy);
    logs.forEach((name, log) -> copy.logs.put(name, log.copy()));
    groups.forEach((name, group) -> copy.groups.put(name, group.copy()));
    copy.positions = positions;
    copy.evictedAt = evictedAt;
    copy.firstLogAt = firstLogAt;
    return copy;
  }

  public void add(LogStatus status) {
    evict(status.at());
    PartitionLog log = logs.get(status.partition());
    if (log != null) {
      log.add(status);
    } else if (logs.size() < MAX_PARTITIONS) {
      firstLogAt = Math.min(firstLogAt, status.at());
      long createdAfter = status.at() - ALL_REPORTED / 2;
      boolean isNew = status.start() == 0 && status.at() - firstLogAt > ALL_REPORTED;
      logs.put(status.partition(), new PartitionLog(status, isNew ? createdAfter : Long.MIN_VALUE));
    } else {
      onDropped.run();
    }
  }

  /** Returns the group's lag, unless the report is outdated or lacks further parts. */
  public Optional<GroupLag> add(GroupStatus status) {
    evict(status.at());
    // Known groups have the most room, and abandoned ones the least.
    int divisor = status.memberCount() == 0 && status.idleNanos() > KEPT ? 2 : 1;
    boolean isFull =
        groups.containsKey(status.group())
            ? positions >= 2 * MAX_POSITIONS
            : groups.size() >= MAX_GROUPS / divisor || positions >= MAX_POSITIONS / divisor;
    if (isFull) {
      onDropped.run();
    }
    if (isFull || status.group().isEmpty()) {
      return Optional.empty();
    }
    GroupReports group = groups.computeIfAbsent(status.group(), any -> new GroupReports());
    positions -= group.size();
    Optional<GroupLag> lag = group.add(status, each -> lagOf(each, status.at()));
    positions += group.size();
    return lag;
  }

  private PartitionLag lagOf(GroupStatus.Position position, long at) {
    PartitionLog log = logs.get(position.partition());
    return log != null
        ? log.lagOf(position, at)
        : new PartitionLag(
            position.partition(),
            position.committed(),
            position.owner(),
            position.idleSeconds(),
            Optional.empty(),
            0,
            PartitionLag.AgeSource.ARRIVAL);
  }

  private void evict(long now) {
    if (Math.abs(now - evictedAt) > CURRENT_NANOS) {
      evictedAt = now;
      logs.values().removeIf(each -> now - each.latest().at() > KEPT);
      groups.values().removeIf(each -> now - each.reportedAt() > KEPT);
      positions = groups.values().stream().mapToInt(GroupReports::size).sum();
    }
  }

  /** The current groups, by name. */
  public List<GroupLag> groups(long now) {
    return groups.values().stream()
        .flatMap(each -> each.latest().stream())
        .filter(each -> now - each.at() <= CURRENT_NANOS)
        .sorted(Comparator.comparing(GroupLag::name))
        .toList();
  }

  /**
   * The topics, by name. A partition that its leader no longer reports was deleted. One whose
   * leader is silent still exists.
   */
  public List<TopicLoad> topics(long now) {
    Map<String, Long> lastReports = new HashMap<>();
    logs.values()
        .forEach(it -> lastReports.merge(it.latest().leader(), it.latest().at(), Math::max));
    Map<String, List<PartitionLog>> byTopic =
        logs.values().stream()
            .filter(it -> lastReports.get(it.latest().leader()) - it.latest().at() <= CURRENT_NANOS)
            .collect(Collectors.groupingBy(it -> LogStatus.topicOf(it.latest().partition())));
    return byTopic.keySet().stream().sorted().map(it -> loadOf(it, byTopic.get(it), now)).toList();
  }

  private static TopicLoad loadOf(String topic, List<PartitionLog> all, long now) {
    var led = all.stream().filter(it -> now - it.latest().at() <= CURRENT_NANOS).toList();
    SortedMap<String, Integer> leaders = new TreeMap<>();
    led.forEach(it -> leaders.merge(it.latest().leader(), 1, Integer::sum));
    List<String> names = all.stream().map(it -> it.latest().partition()).toList();
    double rate = led.stream().mapToDouble(PartitionLog::rate).sum();
    return new TopicLoad(topic, all.size(), names, rate, leaders);
  }
}
