package io.meshspan.diagnosis.servers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A follower that does not keep up with a leader, by their names. */
record Lag(String leader, String follower) {
  /**
   * Finds the few brokers that explain all lags. A broker with a fault of its own explains its
   * lags. Otherwise a follower that lags behind several leaders is slow, and so is a leader behind
   * which several followers lag. Between one leader and one follower, it is the follower.
   */
  static Map<String, List<Lag>> byCause(Collection<Lag> lags, Predicate<String> hasOwnFault) {
    Map<String, List<Lag>> byCause = new TreeMap<>();
    List<Lag> rest = new ArrayList<>();
    for (Lag lag : lags) {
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

  boolean involves(String broker) {
    return leader.equals(broker) || follower.equals(broker);
  }
}
