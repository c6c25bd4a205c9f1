package io.meshspan.query.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The leaders that report one kind of problem at one time, and the followers that they name.
 *
 * @param named the followers that each leader names
 * @param suspects the brokers that most likely cause it
 */
record Complaints(Map<String, Set<String>> named, Set<String> followers, Set<String> suspects) {
  private static final int MAX_GROUPS = 2;

  /**
   * A slow or cut-off leader names its healthy followers. So if one broker has a part in every
   * complaint, as leader or as follower, that one is the suspect.
   *
   * @param current the newest report of each broker that is in service
   * @param isSettled whether a broker has had its state for a while
   */
  static Complaints of(Problem.Kind kind, Collection<Report> current, Predicate<String> isSettled) {
    Map<String, Set<String>> named = new TreeMap<>(BrokerNames.ORDER);
    Set<String> followers = new TreeSet<>(BrokerNames.ORDER);
    Set<String> common = new TreeSet<>(BrokerNames.ORDER);
    Set<String> reporting = new HashSet<>();
    int pairs = 0;
    for (Report report : current) {
      reporting.add(report.broker());
      if (kind.partitionsIn(report) > 0) {
        named.put(report.broker(), new TreeSet<>(BrokerNames.ORDER));
        for (String follower : kind.followersIn(report)) {
          named.get(report.broker()).add(follower);
          followers.add(follower);
          if (pairs++ == 0) {
            common.addAll(List.of(report.broker(), follower));
          }
          common.retainAll(List.of(report.broker(), follower));
        }
      }
    }
    // A follower that is away, or has just come back, needs no other explanation.
    reporting.removeIf(isSettled.negate());
    boolean hasCommonCause = pairs > 1 && !common.isEmpty() && reporting.containsAll(followers);
    return new Complaints(named, followers, hasCommonCause ? common : followers);
  }

  Set<String> leaders() {
    return named.keySet();
  }

  /** The leaders that name the same followers. All are one group if there would be many. */
  Map<Set<String>, List<String>> grouped() {
    Map<Set<String>, List<String>> groups = new LinkedHashMap<>();
    named.forEach(
        (leader, own) -> groups.computeIfAbsent(own, any -> new ArrayList<>()).add(leader));
    groups.remove(Set.<String>of());
    return groups.size() > MAX_GROUPS ? Map.of(followers, List.copyOf(leaders())) : groups;
  }
}
