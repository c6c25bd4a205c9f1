package io.meshspan.query.protocols;

import static java.util.stream.Collectors.toMap;

import io.meshspan.model.names.EnumValues;
import io.meshspan.store.node.NodeKey;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Who leads a group whose servers report their status once a second. */
final class ReportedLeader {
  /** Longer than exporters wait with a batch, and than clocks usually differ. */
  static final long SILENCE = Duration.ofSeconds(15).toNanos();

  private ReportedLeader() {}

  /** The newest status of the leader, if there is one. */
  static Optional<Activity> of(List<Activity> statuses, Map<NodeKey, NodeHistory> nodes) {
    Comparator<Activity> byTime = Comparator.comparingLong(Activity::last);
    Collection<Activity> newest =
        statuses.stream()
            .collect(toMap(Activity::node, each -> each, BinaryOperator.maxBy(byTime)))
            .values();
    long now = newest.stream().mapToLong(Activity::last).max().orElseThrow();
    List<Activity> current = newest.stream().filter(each -> now - each.last() <= SILENCE).toList();
    return current.stream()
        .filter(Activity::claimsToLead)
        .filter(claim -> !nodes.get(claim.node()).hasEndedAfter(claim))
        .filter(claim -> !isDeposed(claim, current))
        .max(Comparator.comparingLong(Activity::term).thenComparing(byTime));
  }

  /**
   * A server that is cut off raises its term alone, so one candidate among voters is not enough.
   */
  private static boolean isDeposed(Activity claim, List<Activity> current) {
    List<Activity> voters =
        current.stream()
            .filter(each -> !each.node().equals(claim.node()))
            .filter(each -> !each.type().state().equals(EnumValues.RAFT_ROLE_OBSERVER))
            .toList();
    return voters.stream().anyMatch(each -> each.term() > claim.term() && !each.isCandidate())
        || (!voters.isEmpty()
            && voters.stream().allMatch(each -> each.isCandidate() && each.last() > claim.last()));
  }
}
