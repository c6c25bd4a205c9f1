package io.meshspan.query.replication;

import static io.meshspan.model.names.EnumValues.REPLICATION_TRIGGER_SLOW;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.replication.Broker.Event;
import io.meshspan.query.replication.Partitions.Commit;
import io.meshspan.query.replication.Problem.Kind;
import io.meshspan.query.replication.StatusReport.Faults;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Accumulates the spans of one mesh. Fetches must come after all commits. Not thread-safe. */
final class ClusterSpans {
  private static final int MAX_BROKERS = 100;
  private static final int MAX_EVENTS = 10_000;
  private static final int MAX_NAMES = 128;

  private final TimeSteps steps;
  private final TopicFilter filter;
  private final Map<String, BrokerSpans> brokers = new HashMap<>();
  private final PartitionSpans partitions;
  private final Runnable onDropped;

  /** The traces of probes. A fetch does not have its commit's trigger. */
  private final Set<TraceId> probes = new HashSet<>();

  private int events;

  ClusterSpans(TimeSteps steps, TopicFilter filter, Runnable onDropped) {
    this.steps = steps;
    this.filter = filter;
    this.onDropped = onDropped;
    this.partitions = new PartitionSpans(onDropped);
  }

  private Optional<BrokerSpans> broker(String name) {
    if (!name.isEmpty() && !brokers.containsKey(name)) {
      if (brokers.size() < MAX_BROKERS) {
        brokers.put(name, new BrokerSpans());
      } else {
        onDropped.run();
      }
    }
    return Optional.ofNullable(brokers.get(name));
  }

  void addStatus(Report span, SpanFields fields, long watcherPeriod) {
    BrokerSpans broker = broker(span.node()).orElse(null);
    if (broker == null) {
      return;
    }
    String state = fields.text(AttributeNames.REPLICATION_BROKER_STATE);
    StatusReport report =
        new StatusReport(
            span.node(),
            span.at(),
            span.trace(),
            state.isEmpty() || state.equals(BrokerStates.ACTIVE) ? BrokerStates.ACTIVE : state,
            fields.count(AttributeNames.REPLICATION_PARTITIONS_LEADING),
            fields.count(AttributeNames.REPLICATION_PARTITIONS_FOLLOWING),
            faults(fields),
            watcherPeriod);
    broker.reports.add(report);
    if (!report.faults().equals(Faults.NONE) && report.at() > broker.faultyAt) {
      broker.faultyAt = report.at();
      broker.faultyPartitions =
          Map.of(
              Kind.OFFLINE, names(AttributeNames.REPLICATION_OFFLINE_NAMES, fields),
              Kind.STALLED, names(AttributeNames.REPLICATION_STALLED_NAMES, fields),
              Kind.UNDER_REPLICATED,
                  names(AttributeNames.REPLICATION_UNDER_REPLICATED_NAMES, fields));
    }
  }

  private Faults faults(SpanFields fields) {
    long offline = fields.count(AttributeNames.REPLICATION_PARTITIONS_OFFLINE);
    long belowMinimum = fields.count(AttributeNames.REPLICATION_PARTITIONS_BELOW_MINIMUM);
    long stalled = fields.count(AttributeNames.REPLICATION_PARTITIONS_STALLED);
    long underReplicated = fields.count(AttributeNames.REPLICATION_PARTITIONS_UNDER_REPLICATED);
    if (offline + belowMinimum + stalled + underReplicated == 0) {
      return Faults.NONE;
    }
    return new Faults(
        offline,
        belowMinimum,
        stalled,
        underReplicated,
        Math.max(0, fields.nanos(AttributeNames.REPLICATION_STALLED_TIME)),
        followers(AttributeNames.REPLICATION_STALLED_BROKERS, fields),
        followers(AttributeNames.REPLICATION_OUT_OF_SYNC_BROKERS, fields));
  }

  /** Also registers the followers, so that one without any span in the range is listed. */
  private List<String> followers(String key, SpanFields fields) {
    return names(key, fields).stream().filter(name -> broker(name).isPresent()).toList();
  }

  private static List<String> names(String key, SpanFields fields) {
    return fields.texts(key).stream().limit(MAX_NAMES).filter(name -> !name.isEmpty()).toList();
  }

  void addBrokerChange(Report span, SpanFields fields) {
    String state = fields.text(AttributeNames.REPLICATION_BROKER_STATE);
    if (!state.isEmpty()) {
      String reporter = span.sender().isWatcher() ? "" : span.node();
      var observation = new BrokerStates.Observation(span.at(), state, reporter, span.trace());
      broker(fields.text(AttributeNames.REPLICATION_BROKER_ID))
          .ifPresent(broker -> broker.changes.add(observation));
    }
  }

  /** Ignores nodes that are not brokers. */
  void addProcessChange(String node, long at, boolean isStart) {
    if (brokers.containsKey(node)) {
      brokers.get(node).isRunning.put(at, isStart);
    }
  }

  void addInSyncChange(Report span, SpanFields fields) {
    addEvent(
        fields.text(AttributeNames.REPLICATION_FOLLOWER_ID),
        fields.text(AttributeNames.REPLICATION_IN_SYNC_CHANGE),
        changed(fields),
        span);
  }

  void addLeaderChange(Report span, SpanFields fields) {
    addEvent(fields.text(AttributeNames.REPLICATION_LEADER_ID), "leader", changed(fields), span);
  }

  private long changed(SpanFields fields) {
    return filter.countOf(
        fields.count(AttributeNames.REPLICATION_PARTITIONS_COUNT),
        names(AttributeNames.REPLICATION_PARTITIONS_NAMES, fields));
  }

  void addSlowIo(Report span, SpanFields fields) {
    if (filter.accepts(partition(fields))) {
      addEvent(
          span.node(),
          Event.SLOW + fields.text(AttributeNames.REPLICATION_DISK_OPERATION),
          1,
          span);
    }
  }

  private void addEvent(String name, String kind, long count, Report span) {
    if (events >= MAX_EVENTS) {
      onDropped.run();
    } else if (count > 0) {
      long at = span.at();
      Event event = new Event(kind, at, count, span.nanos(), span.trace());
      broker(name).ifPresent(broker -> events += broker.add(event, steps.indexOf(at)) ? 1 : 0);
    }
  }

  private static String partition(SpanFields fields) {
    return fields.text(AttributeNames.MESSAGING_DESTINATION_NAME)
        + "-"
        + fields.text(AttributeNames.MESSAGING_DESTINATION_PARTITION_ID);
  }

  void addCommit(Report span, SpanFields fields) {
    String partition = partition(fields);
    BrokerSpans leader = broker(span.node()).orElse(null);
    if (leader == null || !filter.accepts(partition)) {
      return;
    }
    long at = span.at();
    long nanos = span.nanos();
    TraceId trace = span.trace();
    boolean isProbe =
        !fields.text(AttributeNames.REPLICATION_TRIGGER).equals(REPLICATION_TRIGGER_SLOW);
    boolean isSlow = !isProbe || nanos >= Timing.SLOW_NANOS;
    if (isProbe) {
      probes.add(trace);
      leader.commits.add(nanos, trace);
      leader
          .commitsByStep
          .computeIfAbsent(steps.indexOf(at), any -> new Timing.Collector())
          .add(nanos, trace);
    }
    leader.slowCommits += isSlow ? 1 : 0;
    String outcome = isSlow ? fields.text(AttributeNames.REPLICATION_OUTCOME) : "";
    partitions.addCommit(
        new Commit(partition, span.node(), at, nanos, outcome, "", trace), isProbe, isSlow);
  }

  void addFetch(Report span, SpanFields fields) {
    TraceId trace = span.trace();
    String follower = fields.text(AttributeNames.REPLICATION_FOLLOWER_ID);
    if (!fields.text(AttributeNames.REPLICATION_FOLLOWER_IN_SYNC).equals("false")) {
      partitions.addFetch(trace, follower, span.nanos());
    }
    if (probes.contains(trace) && broker(follower).isPresent()) {
      broker(span.node())
          .ifPresent(
              leader ->
                  leader
                      .fetchesByFollower
                      .computeIfAbsent(follower, any -> new Timing.Collector())
                      .add(span.nanos(), trace));
    }
  }

  Cluster toCluster(MeshId mesh) {
    Map<String, BrokerSpans> byName = new TreeMap<>(NodeIds.NATURAL_ORDER);
    byName.putAll(brokers);
    ClusterHistory history = ClusterHistory.of(byName, steps);
    List<Broker> sorted = new ArrayList<>();
    byName.forEach(
        (name, spans) -> {
          sorted.add(spans.toBroker(name, history));
          if (history.report(name).filter(report -> report.at() == spans.faultyAt).isPresent()) {
            spans.faultyPartitions.forEach(this::addProblem);
          }
        });
    return new Cluster(
        mesh,
        history.lastReport(),
        history.problems(),
        history.counts(),
        sorted,
        FetchMatrix.of(byName),
        partitions.toPartitions());
  }

  private void addProblem(Kind kind, List<String> names) {
    names.stream().filter(filter::accepts).forEach(name -> partitions.addProblem(name, kind));
  }
}
