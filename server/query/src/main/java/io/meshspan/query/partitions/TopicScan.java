package io.meshspan.query.partitions;

import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_LOG_STATUS;
import static io.meshspan.model.names.SpanNames.MESH_WATCHER_STATUS;
import static java.util.stream.Collectors.groupingBy;

import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers.ClusterGroups;
import io.meshspan.query.partitions.PartitionState.State;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ReportScan.Update;
import io.meshspan.query.replication.Broker;
import io.meshspan.query.replication.Cluster;
import io.meshspan.query.replication.Problem;
import io.meshspan.query.replication.Replication;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Joins the last reports of one cluster's leaders, brokers and groups by topic. Used once. */
final class TopicScan {
  private static final int MAX_PARTITIONS = 50_000;
  private static final long SPANS_OF_A_WINDOW = 1_500;

  /** Leaders report every five seconds, and an exporter may hold a span for up to ten. */
  private static final long MAX_REPORT_AGE = Duration.ofSeconds(15).toNanos();

  /** The problems for which a broker's status names partitions. */
  private static final Map<Problem.Kind, State> NAMED_STATES =
      Map.of(
          Problem.Kind.OFFLINE, State.OFFLINE,
          Problem.Kind.STALLED, State.STALLED,
          Problem.Kind.UNDER_REPLICATED, State.UNDER_REPLICATED);

  private final ClusterGroups groups;
  private final Predicate<String> isWanted;
  private final Map<String, PartitionReports> logs = new HashMap<>();
  private final Map<String, Broker> brokers = new HashMap<>();
  private final Map<String, State> named = new HashMap<>();
  private ReportScan<TopicScan> scan;
  private long offlineCount;
  private boolean isPartial;

  /** The predicate takes the name of a partition. */
  TopicScan(ClusterGroups groups, Predicate<String> isWanted) {
    this.groups = groups;
    this.isWanted = isWanted;
  }

  /**
   * Reads the time around the cluster's last report.
   *
   * @param queries of this cluster only
   * @param topic the only wanted topic or partition, or ""
   */
  void read(QueryService queries, TimeRange range, String topic) {
    long now = groups.lastReport();
    TimeRange recent =
        new TimeRange(
            Math.max(0, now - ConsumerCluster.CURRENT_NANOS),
            now + Math.min(range.endEpochNanos() - now, ConsumerCluster.CURRENT_NANOS));
    scan = new ReportScan<>(queries, any -> this);
    scan.replay(
        recent,
        List.of(Selection.of(CONSUMER_GROUP_LOG_STATUS, MESH_WATCHER_STATUS)),
        SPANS_OF_A_WINDOW,
        Comparator.comparing(Report::node),
        this::parse);
    Replication.withoutCommits(queries, recent, topic).clusters().forEach(this::addStatuses);
  }

  private Update<TopicScan> parse(Report span, SpanFields fields) {
    List<LeaderReport> reports = LeaderReport.read(span, fields, isWanted);
    return new Update<>(span, reports.size(), any -> reports.forEach(this::add));
  }

  private void add(LeaderReport report) {
    if (logs.size() < MAX_PARTITIONS || logs.containsKey(report.partition())) {
      logs.computeIfAbsent(report.partition(), any -> new PartitionReports()).add(report);
    } else {
      isPartial = true;
    }
  }

  private void addStatuses(Cluster cluster) {
    cluster.brokers().forEach(broker -> brokers.put(broker.name(), broker));
    for (var partition : cluster.partitions().worst()) {
      partition.problem().map(NAMED_STATES::get).ifPresent(it -> named.put(partition.name(), it));
    }
    offlineCount =
        cluster.problems().stream()
            .filter(problem -> problem.kind() == Problem.Kind.OFFLINE)
            .mapToLong(Problem::count)
            .sum();
  }

  /** The worst first. */
  List<TopicState> topics() {
    Set<String> partitions = new HashSet<>(logs.keySet());
    partitions.addAll(named.keySet());
    groups.topics().forEach(topic -> partitions.addAll(topic.partitionNames()));
    Map<String, List<TopicReader>> readers = new HashMap<>();
    for (var group : groups.groups()) {
      group.lag().partitions().stream()
          .filter(each -> isWanted.test(each.partition()))
          .collect(groupingBy(PartitionLag::topic))
          .forEach(
              (topic, lags) -> {
                lags.forEach(each -> partitions.add(each.partition()));
                readers
                    .computeIfAbsent(topic, any -> new ArrayList<>())
                    .add(TopicReader.of(narrowed(group.lag(), lags)));
              });
    }
    return partitions.stream()
        .filter(isWanted)
        .map(this::stateOf)
        .collect(groupingBy(each -> LogStatus.topicOf(each.name())))
        .entrySet()
        .stream()
        .map(
            each ->
                TopicState.of(
                    each.getKey(), each.getValue(), readers.getOrDefault(each.getKey(), List.of())))
        .sorted(TopicState.WORST_FIRST)
        .toList();
  }

  private static GroupLag narrowed(GroupLag group, List<PartitionLag> partitions) {
    return new GroupLag(
        group.at(),
        group.name(),
        group.coordinator(),
        group.state(),
        group.protocol(),
        group.memberCount(),
        group.idleNanos(),
        group.members(),
        partitions);
  }

  private PartitionState stateOf(String name) {
    Optional<State> problem = Optional.ofNullable(named.get(name));
    if (!logs.containsKey(name)) {
      return PartitionState.unreported(name, problem.orElse(State.SILENT));
    }
    LeaderReport report = logs.get(name).latest();
    boolean isCurrent = isCurrent(report) && !problem.equals(Optional.of(State.OFFLINE));
    State ofReport = isCurrent ? replicationOf(report) : State.SILENT;
    State state = problem.orElse(ofReport);
    return new PartitionState(
        name,
        state,
        Optional.of(report.at()),
        report.span().node(),
        report.replicas(),
        report.inSync(),
        report.start(),
        report.end(),
        logs.get(name).recordsPerSecond().filter(any -> isCurrent),
        Optional.of(report.span().trace()),
        state == State.UNDER_REPLICATED || ofReport == State.UNDER_REPLICATED);
  }

  private boolean isCurrent(LeaderReport report) {
    Broker leader = brokers.get(report.span().node());
    boolean isOutOfService =
        leader != null && !leader.state().isEmpty() && leader.report().isEmpty();
    long maxAge = MAX_REPORT_AGE + 2 * scan.periodOf(report.span().sender());
    return !isOutOfService && groups.lastReport() - report.at() <= maxAge;
  }

  private State replicationOf(LeaderReport report) {
    Optional<List<String>> replicas = report.replicas();
    Optional<List<String>> inSync = report.inSync();
    if (replicas.isPresent() && inSync.isPresent()) {
      return inSync.get().containsAll(replicas.get()) ? State.IN_SYNC : State.UNDER_REPLICATED;
    }
    // A sender without the ISR still counts its under-replicated partitions.
    return Optional.ofNullable(brokers.get(report.span().node()))
        .flatMap(Broker::report)
        .filter(counts -> counts.underReplicated() == 0)
        .map(any -> State.IN_SYNC)
        .orElse(State.UNKNOWN);
  }

  long offlineCount() {
    return offlineCount;
  }

  boolean isPartial() {
    return isPartial || scan.isPartial();
  }
}
