package io.meshspan.model.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The partitions of a cluster at one time: how many have a fault, and which broker causes it.
 *
 * @param statuses the latest status of each broker that still reports
 * @param isInService whether the controller lets a broker lead partitions
 */
public record ClusterSnapshot<S extends BrokerStatus>(
    List<S> statuses, Predicate<String> isInService) {

  /**
   * A broker that causes a fault.
   *
   * @param leaders the statuses of the affected partitions' leaders
   * @param followers the followers that lag
   */
  public record Blame<T>(String broker, List<T> leaders, Set<String> followers) {
    /** Whether the broker is at fault only as a leader. */
    public boolean isLeader() {
      return !followers.contains(broker);
    }
  }

  /** Returns a snapshot with only some of the statuses. */
  public ClusterSnapshot<S> filter(Predicate<S> predicate) {
    return new ClusterSnapshot<>(statuses.stream().filter(predicate).toList(), isInService);
  }

  /**
   * Returns the statuses whose partitions make up a fault.
   *
   * <p>A fenced broker that is cut off still reports the partitions that it used to lead. They have
   * other leaders or none by now, so only brokers in service count.
   *
   * <p>Each broker counts offline partitions in its own copy of the cluster's metadata. A stale
   * copy can be too high or too low, so the median counts. Brokers that are out of service have the
   * oldest copies, and are used only if no other broker reports.
   */
  public List<S> reporting(PartitionFault fault) {
    List<S> counted = statuses.stream().filter(each -> isInService.test(each.broker())).toList();
    if (fault == PartitionFault.OFFLINE && !statuses.isEmpty()) {
      counted = List.of(withMedianOffline(counted.isEmpty() ? statuses : counted));
    }
    return counted.stream().filter(each -> each.partitions(fault) > 0).toList();
  }

  /** Returns the first status with the highest count that more than half of them reach. */
  private S withMedianOffline(List<S> candidates) {
    ToLongFunction<S> offline = each -> each.partitions(PartitionFault.OFFLINE);
    long median =
        candidates.stream().mapToLong(offline).sorted().toArray()[(candidates.size() - 1) / 2];
    return candidates.stream()
        .filter(each -> offline.applyAsLong(each) == median)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the number of the cluster's partitions with a fault. */
  public long partitions(PartitionFault fault) {
    return reporting(fault).stream().mapToLong(each -> each.partitions(fault)).sum();
  }

  /** Finds the brokers that cause a fault; see {@link ReplicaLag#byCause}. */
  public List<Blame<S>> blame(PartitionFault fault, Predicate<String> hasOwnFault) {
    return blame(fault, follower -> true, hasOwnFault);
  }

  /** Like {@link #blame(PartitionFault, Predicate)}, for the lag of some followers only. */
  public List<Blame<S>> blame(
      PartitionFault fault, Predicate<String> followers, Predicate<String> hasOwnFault) {
    Map<ReplicaLag, S> lags = new LinkedHashMap<>();
    for (S status : reporting(fault)) {
      status.followers(fault).stream()
          .filter(followers)
          .forEach(follower -> lags.put(new ReplicaLag(status.broker(), follower), status));
    }
    List<Blame<S>> blames = new ArrayList<>();
    ReplicaLag.byCause(lags.keySet(), hasOwnFault)
        .forEach(
            (cause, own) ->
                blames.add(
                    new Blame<>(
                        cause,
                        own.stream().map(lags::get).distinct().toList(),
                        own.stream().map(ReplicaLag::follower).collect(Collectors.toSet()))));
    return blames;
  }
}
