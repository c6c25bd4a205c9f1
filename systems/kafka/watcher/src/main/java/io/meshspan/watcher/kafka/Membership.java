package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.replication.BrokerState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reports brokers that go and come. A broker that stops in order first leaves the in-sync sets. One
 * that has crashed stays in them, without answering, until its session expires.
 */
final class Membership {
  /** With Kafka's defaults, no session expires sooner after a crash. */
  private static final long MIN_SESSION = 7 * SECOND;

  /** How long a broker may be away if the readings were too far apart to show how it went. */
  private static final long UNSEEN_STOP = 30 * SECOND;

  private static final class Broker {
    BrokerState state; // null until it is known
    boolean hasAnswered;
    boolean isSilent;
    boolean hasHandedOver;
    long listedAt;
    long missingAt;
  }

  private final Map<Integer, Broker> brokers = new TreeMap<>();
  private final Duration restartTime;

  /** Takes how long a broker may be away after a graceful shutdown. */
  Membership(Duration restartTime) {
    this.restartTime = restartTime;
  }

  void report(ClusterMetadata cluster, BrokerSpans spans) {
    Set<Integer> needed = new HashSet<>();
    Set<Integer> inSync = new HashSet<>();
    Set<Integer> lastReplicas = new HashSet<>();
    for (Partition each : cluster.partitions().values()) {
      needed.addAll(each.replicas());
      needed.addAll(each.observers());
      if (each.leader() < 0) {
        lastReplicas.addAll(each.replicas());
      } else if (each.inSync().size() > 1) {
        inSync.addAll(each.inSync());
      }
    }
    Stream.concat(cluster.addresses().keySet().stream(), needed.stream())
        .forEach(id -> brokers.computeIfAbsent(id, any -> new Broker()));
    brokers.forEach(
        (id, broker) -> {
          BrokerState before = broker.state;
          if (cluster.addresses().containsKey(id)) {
            onListed(broker, cluster.answering().contains(id), inSync.contains(id), cluster.at());
          } else if (needed.contains(id)) {
            onAbsent(broker, lastReplicas.contains(id), cluster.at());
          } else {
            broker.state = BrokerState.UNREGISTERED;
          }
          // "missing" is repeated, so that a restarted backend learns it.
          if (broker.state == BrokerState.MISSING || (before != null && broker.state != before)) {
            spans.end(id, spans.replication().brokerChange(BrokerSpans.nameOf(id), broker.state));
          }
        });
    brokers.values().removeIf(each -> each.state == BrokerState.UNREGISTERED);
  }

  private static void onListed(Broker broker, boolean answers, boolean isInSync, long at) {
    broker.state = BrokerState.ACTIVE;
    broker.hasAnswered |= answers;
    broker.isSilent = broker.hasAnswered && !answers && (isInSync || broker.isSilent);
    broker.hasHandedOver = !isInSync;
    broker.listedAt = at;
  }

  private void onAbsent(Broker broker, boolean hasOfflinePartitions, long at) {
    if (broker.state == null || broker.isSilent || hasOfflinePartitions) {
      broker.missingAt = at;
    } else if (broker.state == BrokerState.ACTIVE) {
      boolean isOrderly = broker.hasHandedOver || at - broker.listedAt < MIN_SESSION;
      broker.missingAt = at + (isOrderly ? restartTime.toNanos() : UNSEEN_STOP);
    }
    broker.state = at - broker.missingAt >= 0 ? BrokerState.MISSING : BrokerState.STOPPED;
  }

  BrokerState stateOf(int broker) {
    return brokers.containsKey(broker) ? brokers.get(broker).state : BrokerState.UNREGISTERED;
  }
}
