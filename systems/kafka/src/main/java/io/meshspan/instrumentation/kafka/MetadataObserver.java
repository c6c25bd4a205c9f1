package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.BrokerState;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Reports how the committed metadata changes. Kafka's images of it are immutable, so the hook only
 * leaves the newest one for the reporter, which compares it with the last.
 */
final class Metadata {
  private final BooleanSupplier isCurrent;
  private final BrokerStates brokers = new BrokerStates();
  private final Assignments assignments;
  private final Interval repetition = new Interval(10 * Reporter.SECOND);
  private volatile Object newest;
  private Object cluster;
  private Object topics;

  /**
   * Reports in each of the reporter's rounds.
   *
   * @param isCurrent whether this node hears from the quorum's leader
   */
  Metadata(Reporter reporter, BooleanSupplier isCurrent) {
    this.isCurrent = isCurrent;
    this.assignments = new Assignments(reporter.identity().nodeId());
    reporter.everyRound(this::report);
  }

  /** While a node catches up, it replays changes that are long past. */
  void published(Object loader, Object image) {
    if (!Members.IS_CATCHING_UP.getBoolean(loader)) {
      newest = image;
    }
  }

  BrokerStates brokers() {
    return brokers;
  }

  Assignments assignments() {
    return assignments;
  }

  private void report(NodeSpans spans) {
    Object image = newest;
    if (image == null) {
      return;
    }
    if (Members.CLUSTER.get(image) != cluster) {
      cluster = Members.CLUSTER.get(image);
      brokers.update(registrationsOf(cluster)).forEach((id, state) -> report(spans, id, state));
    } else if (repetition.isDue(spans.now()) && isCurrent.getAsBoolean()) {
      brokers.fenced().forEach(id -> report(spans, id, BrokerState.FENCED));
    }
    if (Members.TOPICS.get(image) != topics) {
      topics = Members.TOPICS.get(image);
      assignments
          .update((Map<?, ?>) Members.TOPICS_BY_ID.get(topics), Metadata::partitionsOf)
          .record(spans, brokers);
    }
  }

  private static void report(NodeSpans spans, long brokerId, BrokerState state) {
    spans.end(
        spans.replication(spans.now()).brokerChange(spans.identity().nameOf(brokerId), state),
        spans.now());
  }

  private static Map<Long, BrokerStates.Registration> registrationsOf(Object cluster) {
    Map<Long, BrokerStates.Registration> registrations = new HashMap<>();
    ((Map<?, ?>) Members.BROKERS.get(cluster))
        .forEach(
            (id, broker) ->
                registrations.put(
                    ((Number) id).longValue(),
                    new BrokerStates.Registration(
                        Members.BROKER_EPOCH.getLong(broker),
                        Members.IS_FENCED.getBoolean(broker),
                        Members.IS_SHUTTING_DOWN.getBoolean(broker))));
    return registrations;
  }

  private static Map<PartitionName, Assignment> partitionsOf(Object topic) {
    String name = (String) Members.TOPIC_NAME.get(topic);
    Map<PartitionName, Assignment> partitions = new HashMap<>();
    ((Map<?, ?>) Members.PARTITIONS.get(topic))
        .forEach(
            (number, each) ->
                partitions.put(
                    new PartitionName(name, (Integer) number),
                    new Assignment(
                        Members.LEADER.getLong(each),
                        (int[]) Members.REPLICAS.get(each),
                        (int[]) Members.IN_SYNC.get(each),
                        (int[]) Members.ADDING.get(each))));
    return partitions;
  }
}
