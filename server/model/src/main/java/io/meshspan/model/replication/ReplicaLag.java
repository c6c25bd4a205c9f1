package io.meshspan.model.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A follower that does not keep up with a leader. Both are node IDs. */
public record ReplicaLag(String leader, String follower) {
  /**
   * Finds the few brokers that explain all lags. A broker with a fault of its own explains its
   * lags. Otherwise a follower that lags behind several leaders is slow, and so is a leader behind
   * which several followers lag. Between one leader and one follower, it is the follower.
   */
  public static Map<String, List<ReplicaLag>> byCause(
      Collection<ReplicaLag> lags, Predicate<String> hasOwnFault) {
    Map<String, List<ReplicaLag>> byCause = new TreeMap<>();
    List<ReplicaLag> rest = new ArrayList<>();
    for (ReplicaLag lag : lags) {
      Stream.of(lag.follower, lag.leader)
          .filter(hasOwnFault)
          .findFirst()
          .ifPresentOrElse(
              name -> byCause.computeIfAbsent(name, any -> new ArrayList<>()).add(lag),
              () -> rest.add(lag));
    }
    while (!rest.isEmpty()) {
      Map<String, Integer> weights = new TreeMap<>();
      rest.forEach(lag -> weights.merge(lag.follower, 3, Integer::sum));
      rest.forEach(lag -> weights.merge(lag.leader, 2, Integer::sum));
      String cause = Collections.max(weights.keySet(), Comparator.comparing(weights::get));
      byCause.put(cause, rest.stream().filter(lag -> lag.involves(cause)).toList());
      rest.removeIf(lag -> lag.involves(cause));
    }
    return byCause;
  }

  private boolean involves(String broker) {
    return leader.equals(broker) || follower.equals(broker);
  }
}
