package io.meshspan.query.replication;

import static io.meshspan.model.names.EnumValues.REPLICATION_TRIGGER_SLOW;

import io.meshspan.query.replication.Broker.Event;
import io.meshspan.query.replication.Partitions.Commit;
import io.meshspan.query.replication.Problem.Kind;
import io.meshspan.query.replication.StatusReport.Faults;
import io.meshspan.store.SpanCursor;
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

  private final TimeSteps steps;
  private final TopicFilter filter;
  private final Map<String, BrokerSpans> brokers = new HashMap<>();
  private final PartitionSpans partitions = new PartitionSpans();

  /** The traces of probes. A fetch does not have its commit's trigger. */
  private final Set<TraceId> probes = new HashSet<>();

  private int events;
  private boolean isFull;

  ClusterSpans(TimeSteps steps, TopicFilter filter) {
    this.steps = steps;
    this.filter = filter;
  }

  private Optional<BrokerSpans> broker(String name) {
    if (!name.isEmpty() && !brokers.containsKey(name)) {
      if (brokers.size() < MAX_BROKERS) {
        brokers.put(name, new BrokerSpans());
      } else {
        isFull = true;
      }
    }
    return Optional.ofNullable(brokers.get(name));
  }

  void addStatus(String node, SpanCursor span) {
    BrokerSpans broker = broker(node).orElse(null);
    if (broker == null) {
      return;
    }
    String state = Field.STATE.text(span);
    StatusReport report =
        new StatusReport(
            node,
            span.startEpochNanos(),
            span.traceId(),
            state.isEmpty() || state.equals(BrokerStates.ACTIVE) ? BrokerStates.ACTIVE : state,
            Field.LEADING.count(span),
            Field.FOLLOWING.count(span),
            faults(span));
    broker.reports.add(report);
    if (!report.faults().equals(Faults.NONE) && report.at() > broker.faultyAt) {
      broker.faultyAt = report.at();
      broker.faultyPartitions =
          Map.of(
              Kind.OFFLINE, Field.OFFLINE_NAMES.texts(span),
              Kind.STALLED, Field.STALLED_NAMES.texts(span),
              Kind.UNDER_REPLICATED, Field.UNDER_REPLICATED_NAMES.texts(span));
    }
  }

  private Faults faults(SpanCursor span) {
    long offline = Field.OFFLINE.count(span);
    long belowMinimum = Field.BELOW_MINIMUM.count(span);
    long stalled = Field.STALLED.count(span);
    long underReplicated = Field.UNDER_REPLICATED.count(span);
    if (offline + belowMinimum + stalled + underReplicated == 0) {
      return Faults.NONE;
    }
    return new Faults(
        offline,
        belowMinimum,
        stalled,
        underReplicated,
        (long) (Field.STALLED_TIME.number(span) * 1e9),
        followers(Field.WAITING_FOR, span),
        followers(Field.OUT_OF_SYNC, span));
  }

  /** Also registers the followers, so that one without any span in the range is listed. */
  private List<String> followers(Field field, SpanCursor span) {
    return field.texts(span).stream().filter(name -> broker(name).isPresent()).toList();
  }

  void addBrokerChange(String node, SpanCursor span) {
    String state = Field.STATE.text(span);
    if (!state.isEmpty()) {
      BrokerStates.Observation observation =
          new BrokerStates.Observation(span.startEpochNanos(), state, node, span.traceId());
      broker(Field.BROKER.text(span)).ifPresent(broker -> broker.changes.add(observation));
    }
  }

  /** Ignores nodes that are not brokers. */
  void addProcessChange(String node, long at, boolean isStart) {
    if (brokers.containsKey(node)) {
      brokers.get(node).isRunning.put(at, isStart);
    }
  }

  void addInSyncChange(SpanCursor span) {
    addEvent(Field.FOLLOWER.text(span), Field.CHANGE.text(span), changed(span), span);
  }

  void addLeaderChange(SpanCursor span) {
    addEvent(Field.LEADER.text(span), "leader", changed(span), span);
  }

  private long changed(SpanCursor span) {
    return filter.countOf(Field.COUNT.count(span), Field.NAMES.texts(span));
  }

  void addSlowIo(String node, SpanCursor span) {
    if (filter.accepts(partition(span))) {
      addEvent(node, Event.SLOW + Field.OPERATION.text(span), 1, span);
    }
  }

  private void addEvent(String name, String kind, long count, SpanCursor span) {
    isFull |= events >= MAX_EVENTS;
    if (count > 0 && events < MAX_EVENTS) {
      long at = span.startEpochNanos();
      Event event = new Event(kind, at, count, span.durationNanos(), span.traceId());
      broker(name).ifPresent(broker -> events += broker.add(event, steps.indexOf(at)) ? 1 : 0);
    }
  }

  private static String partition(SpanCursor span) {
    return Field.TOPIC.text(span) + "-" + Field.PARTITION.text(span);
  }

  void addCommit(String node, SpanCursor span) {
    String partition = partition(span);
    BrokerSpans leader = broker(node).orElse(null);
    if (leader == null || !filter.accepts(partition)) {
      return;
    }
    long at = span.startEpochNanos();
    long nanos = span.durationNanos();
    TraceId trace = span.traceId();
    boolean isProbe = !Field.TRIGGER.text(span).equals(REPLICATION_TRIGGER_SLOW);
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
    String outcome = isSlow ? Field.OUTCOME.text(span) : "";
    partitions.addCommit(
        new Commit(partition, node, at, nanos, outcome, "", trace), isProbe, isSlow);
  }

  void addFetch(String node, SpanCursor span) {
    TraceId trace = span.traceId();
    String follower = Field.FOLLOWER.text(span);
    if (!Field.IS_IN_SYNC.text(span).equals("false")) {
      partitions.addFetch(trace, follower, span.durationNanos());
    }
    if (probes.contains(trace) && broker(follower).isPresent()) {
      broker(node)
          .ifPresent(
              leader ->
                  leader
                      .fetchesByFollower
                      .computeIfAbsent(follower, any -> new Timing.Collector())
                      .add(span.durationNanos(), trace));
    }
  }

  /** Whether some brokers, partitions or events were left out. */
  boolean isFull() {
    return isFull || partitions.isFull();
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
