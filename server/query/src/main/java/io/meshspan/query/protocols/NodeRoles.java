package io.meshspan.query.protocols;

import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_ACTIVE;
import static io.meshspan.model.names.SpanNames.DAO_VOTE_CAST;
import static io.meshspan.model.names.SpanNames.FL_AGGREGATION;
import static io.meshspan.model.names.SpanNames.FL_LOCAL_TRAINING;
import static io.meshspan.model.names.SpanNames.LEDGER_BLOCK_CREATE;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.group.GroupState;
import io.meshspan.model.systems.TracedSystem.ReplicationWords;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.FamilyClassifier;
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
 * @param isSilent whether its mesh's cluster members have gone on sending spans without it
 * @param isLeader whether it leads a Raft group; see {@link GroupState}
 * @param follows the leaders and coordinators that it names, by their names within its mesh
 * @param roles such as {@code Raft leader, term 7}
 * @param process the sender of its newest span
 */
public record NodeRoles(
    String name,
    MeshId mesh,
    @JsonProperty("lastHeardUnixNano") long lastSeenAt,
    @JsonProperty("stopped") boolean hasStopped,
    boolean isSilent,
    boolean isLeader,
    Set<String> follows,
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

  @JsonProperty
  @Json.UnixNano
  long staleAt() {
    return Freshness.PROCESS.staleAt(lastSeenAt);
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
    Map<NodeKey, NodeHistory> histories = NodeHistory.of(scan.activities());
    GroupRoles groups = new GroupRoles(scan, histories);
    Map<MeshId, Long> lastHeartbeats = new HashMap<>();
    histories.forEach(
        (key, history) -> {
          if (history.hasHeartbeats()) {
            lastHeartbeats.merge(key.mesh(), history.lastHeard(), Math::max);
          }
        });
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
    List<NodeRoles> nodes = new ArrayList<>();
    histories.forEach(
        (key, history) -> {
          long lastReport = lastReports.getOrDefault(key.mesh(), history.lastHeard());
          List<String> roles = groups.rolesOf(key, history);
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
                  history.hasHeartbeats()
                      && !history.hasStopped()
                      && Freshness.CLUSTER.isStale(
                          history.lastHeard(), lastHeartbeats.get(key.mesh())),
                  groups.isLeader(key),
                  groups.leadersOf(key),
                  roles,
                  families(history, queries.classifier()),
                  history.newest().process()));
        });
    nodes.sort(Comparator.comparing(NodeRoles::name, NodeIds.NATURAL_ORDER));
    Optional<Long> cut = ScanBudget.cutAt(scan.readFrom(), range);
    return new Result(nodes, cut, cut.isPresent());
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
