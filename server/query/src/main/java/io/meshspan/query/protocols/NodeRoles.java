package io.meshspan.query.protocols;

import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_ACTIVE;
import static io.meshspan.model.names.SpanNames.DAO_VOTE_CAST;
import static io.meshspan.model.names.SpanNames.FL_AGGREGATION;
import static io.meshspan.model.names.SpanNames.FL_LOCAL_TRAINING;
import static io.meshspan.model.names.SpanNames.LEDGER_BLOCK_CREATE;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;
import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.model.systems.TracedSystem.Consensus;
import io.meshspan.model.systems.TracedSystem.ReplicationWords;
import io.meshspan.query.FamilyClassifier;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeIds;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * A node and its roles at the end of a time range.
 *
 * @param name see {@link NodeNames}
 * @param lastSeenAt the start of the node's newest span
 * @param hasStopped whether it announced a stop, and no later start
 * @param isLeader whether it leads a Raft group; see {@link GroupActivity}
 * @param roles such as {@code Raft leader, term 7}
 * @param process the sender of its newest span
 */
public record NodeRoles(
    String name,
    MeshId mesh,
    @JsonProperty("lastHeardUnixNano") long lastSeenAt,
    @JsonProperty("stopped") boolean hasStopped,
    boolean isLeader,
    List<String> roles,
    Set<String> families,
    @JsonIgnore ProcessIdentity process) {
  static final String AGGREGATION = FL_AGGREGATION;
  static final String TRAINING = FL_LOCAL_TRAINING;
  static final String BLOCK = LEDGER_BLOCK_CREATE;
  static final String VOTE = DAO_VOTE_CAST;
  static final String BROKER = REPLICATION_STATUS;

  /**
   * The nodes that have spans in a time range.
   *
   * @param nodes sorted by name
   * @param readFrom nodes and roles whose last spans are older may be missing
   * @param isPartial whether a limit was reached, so that {@code readFrom} is present
   */
  public record Result(
      List<NodeRoles> nodes, @Json.UnixNano Optional<Long> readFrom, boolean isPartial) {}

  @JsonProperty
  public boolean isWatched() {
    return process.isWatcher();
  }

  /** What a cluster knows about its brokers. */
  public interface BrokerStateLookup {
    /** Returns a broker's state at the time of its cluster's last report; "" if it is unknown. */
    String stateOf(NodeKey broker, long lastReport);
  }

  /** Takes each broker's state from its own reports. */
  public static Result of(QueryService queries, TimeRange range) {
    return of(queries, range, (broker, lastReport) -> "");
  }

  public static Result of(QueryService queries, TimeRange range, BrokerStateLookup brokers) {
    ActivityScan.Result scan = ActivityScan.of(queries, range);
    Map<NodeKey, NodeHistory> histories =
        scan.activities().stream()
            .collect(groupingBy(Activity::node, collectingAndThen(toList(), NodeHistory::new)));
    Map<NodeKey, List<String>> leaders = leaders(GroupActivity.of(histories), scan.readFrom());
    Map<MeshId, Activity> aggregations =
        scan.activities().stream()
            .filter(each -> each.is(AGGREGATION))
            .collect(
                toMap(
                    each -> each.node().mesh(),
                    each -> each,
                    BinaryOperator.maxBy(Comparator.comparingLong(Activity::last))));
    Map<MeshId, Long> lastReports =
        scan.activities().stream()
            .filter(each -> each.is(BROKER))
            .collect(toMap(each -> each.node().mesh(), Activity::last, Math::max));
    Map<NodeKey, List<String>> views = ViewRoles.of(scan.activities());
    List<NodeRoles> nodes = new ArrayList<>();
    histories.forEach(
        (key, history) -> {
          long lastReport = lastReports.getOrDefault(key.mesh(), history.lastHeard());
          List<String> roles = new ArrayList<>(leaders.getOrDefault(key, raftRole(history)));
          roles.addAll(views.getOrDefault(key, List.of()));
          Optional.ofNullable(aggregations.get(key.mesh()))
              .filter(each -> each.node().equals(key))
              .ifPresent(each -> roles.add("aggregator" + numbered(", round", each)));
          history
              .newest(BROKER)
              .or(() -> Optional.of(history.newest()).filter(each -> each.process().isWatcher()))
              .map(status -> brokerRole(status, history, lastReport, brokers))
              .ifPresent(roles::add);
          roles.addAll(otherRoles(history));
          nodes.add(
              new NodeRoles(
                  scan.names().get(key),
                  key.mesh(),
                  history.lastHeard(),
                  history.hasStopped(),
                  leaders.containsKey(key),
                  roles,
                  families(history, queries.classifier()),
                  history.newest().process()));
        });
    nodes.sort(Comparator.comparing(NodeRoles::name, NodeIds.NATURAL_ORDER));
    Optional<Long> cut = ScanBudget.cutAt(scan.readFrom(), range);
    return new Result(nodes, cut, cut.isPresent());
  }

  /** Ignores leadership from before {@code readFrom}: the span that ended it may be unread. */
  private static Map<NodeKey, List<String>> leaders(List<GroupActivity> groups, long readFrom) {
    Map<MeshId, Long> counts =
        groups.stream()
            .filter(group -> !group.name().isEmpty())
            .collect(groupingBy(GroupActivity::mesh, counting()));
    Map<NodeKey, List<String>> roles = new HashMap<>();
    for (GroupActivity group : groups) {
      boolean namesGroup = !group.name().isEmpty() && counts.get(group.mesh()) > 1;
      group
          .leader()
          .filter(claim -> claim.last() >= readFrom)
          .ifPresent(
              claim ->
                  roles
                      .computeIfAbsent(claim.node(), any -> new ArrayList<>())
                      .add(
                          protocol(claim)
                              + " leader"
                              + (namesGroup ? " of " + group.name() : "")
                              + (claim.term() == Activity.NO_TERM
                                  ? ""
                                  : ", " + termName(claim) + " " + claim.term())));
    }
    return roles;
  }

  /** Returns the role of a node that leads no group. A former leader is only a "server". */
  private static List<String> raftRole(NodeHistory history) {
    Optional<Activity> status = history.newest(Activity.STATUS);
    if (status.isPresent()) {
      Activity newest = status.get();
      return List.of(
          protocol(newest) + " " + (newest.claimsToLead() ? "server" : newest.type().state()));
    }
    return history.oldestFirst().stream()
        .filter(Activity::isOfRaftServer)
        .reduce((older, newer) -> newer)
        .map(
            newest ->
                newest.claimsToLead()
                    ? "Raft server"
                    : newest.isFailedCandidacy() ? "Raft candidate" : "Raft follower")
        .stream()
        .toList();
  }

  private static String protocol(Activity activity) {
    return Consensus.of(activity.type().protocol()).displayName();
  }

  private static String termName(Activity activity) {
    return Consensus.of(activity.type().protocol()).term();
  }

  private static String brokerRole(
      Activity status, NodeHistory history, long lastReport, BrokerStateLookup brokers) {
    String node = ReplicationWords.ofNode(status.node().id()).node();
    String known = brokers.stateOf(status.node(), lastReport);
    if (history.hasStopped() || (known.isEmpty() && history.isSilentUntil(lastReport, 0))) {
      return node;
    }
    String state = known.isEmpty() ? status.type().state() : known;
    if (!state.isEmpty() && !state.equals(REPLICATION_BROKER_STATE_ACTIVE)) {
      return node + ", " + state.replace('_', ' ');
    }
    long leading = status.number().orElse(0);
    return node + ", leads " + leading + (leading == 1 ? " partition" : " partitions");
  }

  private static List<String> otherRoles(NodeHistory history) {
    List<String> roles = new ArrayList<>();
    history
        .newest(TRAINING)
        .ifPresent(each -> roles.add("learning client" + numbered(", round", each)));
    history.newest(BLOCK).ifPresent(each -> roles.add("ledger" + numbered(" at block", each)));
    history.newest(VOTE).ifPresent(each -> roles.add("voter"));
    return roles;
  }

  private static Set<String> families(NodeHistory history, FamilyClassifier classifier) {
    return history.oldestFirst().stream()
        .flatMap(each -> classifier.ofName(each.type().name()).stream())
        .collect(toCollection(TreeSet::new));
  }

  private static String numbered(String label, Activity activity) {
    return activity.number().isPresent() ? label + " " + activity.number().getAsLong() : "";
  }
}
