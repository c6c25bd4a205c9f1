package io.meshspan.diagnosis.installation;

import io.meshspan.diagnosis.installation.KafkaServer.Downtime;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Kafka's brokers, and three dedicated controllers of which one has no agent. At most one broker is
 * down at a time.
 *
 * <p>To save time there are no probes, and brokers send {@code raft.status} only every five
 * seconds. Other spans have the agent's pace.
 */
final class KafkaBrokers implements Part {
  static final int DECOMMISSION = 11 * HOUR;
  static final int REBOOT = DAY + 15 * HOUR;
  static final int UPGRADE = 2 * DAY + 10 * HOUR;
  static final int DISK_REPLACEMENT = 4 * DAY + 16 * HOUR;
  static final int CRASH = 6 * DAY + 7 * HOUR + 600;
  static final int SLOW_DISK = 6 * DAY + 8 * HOUR + 1_200;

  private static final int ELECTION = UPGRADE + 60;
  private static final int RENEWAL_PERIOD = DAY / 10 * 9;
  private static final List<Attribute> HEALTHY = status("active", 0, 0);
  private static final List<Attribute> STARTING = status("starting", 0, 0);
  private static final List<Attribute> FIRST_TERM = quorumStatus("kafka-1001");
  private static final List<Attribute> NO_LEADER = quorumStatus("");
  private static final List<Attribute> SECOND_TERM = quorumStatus("kafka-1002");

  private final List<KafkaServer> brokers;
  private final List<KafkaServer> controllers =
      List.of(new KafkaServer(1001), new KafkaServer(1002));

  /** One more broker, which is drained and stopped on the first day. */
  private final KafkaServer surplus = new KafkaServer(900);

  private final List<KafkaServer> servers = new ArrayList<>();
  private final BrokerLoad load = new BrokerLoad();
  private final Fault crash;
  private final Fault slowDisk;

  /** Takes 3 to 60 brokers. */
  KafkaBrokers(int size) {
    brokers = IntStream.rangeClosed(1, size).mapToObj(KafkaServer::new).toList();
    servers.addAll(brokers);
    servers.addAll(controllers);
    servers.add(surplus);

    surplus.downtimes.add(Downtime.planned(DECOMMISSION, 7 * DAY, 0, 0));
    brokers.get(1).downtimes.add(Downtime.planned(REBOOT, 1_080, 600, 420));
    controllers.get(1).downtimes.add(Downtime.planned(UPGRADE, 20, 0, 0));
    controllers.get(0).downtimes.add(Downtime.planned(ELECTION, 20, 0, 0));
    for (int i = 0; i < size; i++) {
      brokers
          .get(i)
          .downtimes
          .add(Downtime.planned(UPGRADE + 120 + 480 * i, 30, 20 + 60 * (i % 5), 120));
    }
    brokers.get(2).downtimes.add(Downtime.planned(DISK_REPLACEMENT, 600, 10, 180 * size));

    KafkaServer crashing = brokers.get(size / 2);
    crashing.downtimes.add(new Downtime(CRASH, CRASH + 90, CRASH + 210, CRASH + 270, true));
    crash = new Fault("kill", crashing.name, CRASH, CRASH + 270);
    slowDisk = new Fault("slow-disk", brokers.get(size - 1).name, SLOW_DISK, SLOW_DISK + 180);
    servers.forEach(each -> each.advanceTo(0));
  }

  int size() {
    return brokers.size();
  }

  /** Whether a broker serves clients in the current second. */
  boolean isUp(int index) {
    return brokers.get(index).isActive();
  }

  Resource processOf(int index) {
    return brokers.get(index).process();
  }

  @Override
  public List<Fault> faults() {
    return List.of(crash, slowDisk);
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    for (KafkaServer server : servers) {
      server.advanceTo(second);
      reportProcess(server, second, spans);
    }
    KafkaServer absent =
        brokers.stream().filter(each -> each.downtime() != null).findFirst().orElse(null);
    for (KafkaServer broker : brokers) {
      if (broker.isRunning()) {
        reportBroker(broker, absent, second, spans);
      }
    }
    if (surplus.isRunning()) {
      spans.accept(surplus.report("replication.status", HEALTHY));
    }
    for (KafkaServer controller : controllers) {
      if (controller.isRunning()) {
        spans.accept(controller.report("raft.status", quorumAt(second)));
        // Their shared storage takes a snapshot each night.
        boolean isSnapshot = second % DAY >= HOUR && second % DAY < HOUR + 8;
        spans.accept(controller.operation("raft.log_flush", isSnapshot ? 0.3 : 0.003));
      }
    }
    if (second == ELECTION + 1) {
      spans.accept(
          controllers
              .get(1)
              .event(
                  "raft.leader_election",
                  "raft.protocol",
                  "kraft",
                  "raft.term",
                  2,
                  "raft.election.outcome",
                  "won"));
    }
    if (slowDisk.isActive(second)) {
      spans.accept(BrokerLoad.slowIo(brokers.get(size() - 1), "append", 0.4));
    }
  }

  private static void reportProcess(KafkaServer server, int second, Consumer<Span> spans) {
    Downtime downtime = server.downtime();
    if (downtime != null && second == downtime.stop() && !downtime.isCrash()) {
      spans.accept(server.event("mesh.node_stop"));
    }
    if (downtime != null && second == downtime.start()) {
      spans.accept(server.event("mesh.node_start"));
    }
    if (server.isRunning() && server.isDue(20)) {
      int age = (second + 2_500 * server.id) % RENEWAL_PERIOD;
      spans.accept(
          server.event(
              "mesh.certificate_status",
              "mesh.certificate.remaining",
              DAY - age,
              "mesh.certificate.lifetime",
              DAY));
    }
  }

  private void reportBroker(
      KafkaServer broker, KafkaServer absent, int second, Consumer<Span> spans) {
    if (absent == null || absent.equals(broker)) {
      spans.accept(broker.report("replication.status", broker.isActive() ? HEALTHY : STARTING));
    } else {
      reportFollower(broker, absent, second, spans);
    }
    if (broker.isDue(5)) {
      spans.accept(broker.report("raft.status", quorumAt(second)));
      if (broker.isActive()) {
        load.report(broker, second, spans);
      }
    }
    reportDecommission(broker, second - DECOMMISSION, spans);
  }

  /** A broker that leads nothing is fenced as it stops, until the operator unregisters it. */
  private void reportDecommission(KafkaServer broker, int sinceStop, Consumer<Span> spans) {
    if (sinceStop >= -HOUR && sinceStop < 0 && broker.isDue(120)) {
      spans.accept(inSyncChange(broker, brokers.get(broker.id % size()), "added", "active"));
      spans.accept(inSyncChange(broker, surplus, "reassigned", "active"));
    } else if (sinceStop >= 0 && sinceStop < 2 * HOUR && broker.isDue(10)) {
      spans.accept(brokerChange(broker, surplus, "fenced"));
    } else if (sinceStop == 2 * HOUR) {
      spans.accept(brokerChange(broker, surplus, "unregistered"));
    }
  }

  /** A leader's view of a follower's downtime. The leaders take it back one after the other. */
  private void reportFollower(
      KafkaServer leader, KafkaServer follower, int second, Consumer<Span> spans) {
    Downtime downtime = follower.downtime();
    String state = downtime.stateAt(second);
    if (!state.equals(downtime.stateAt(second - 1))
        || (state.equals("fenced") && leader.isDue(10))) {
      spans.accept(brokerChange(leader, follower, state));
    }
    if (downtime.isCrash() && second == downtime.stop() + 1) {
      spans.accept(
          leader.event(
              "mesh.link_change",
              "mesh.peer.id",
              follower.name,
              "mesh.link.state",
              "down",
              "mesh.link.reason",
              "refused"));
    }
    if (second == downtime.removal() || second == downtime.loaded()) {
      spans.accept(
          leader.event(
              "mesh.link_change",
              "mesh.peer.id",
              follower.name,
              "mesh.link.state",
              follower.isActive() ? "up" : "unused"));
    }
    int rejoin = downtime.loaded() + (downtime.inSync() - downtime.loaded()) * leader.id / size();
    if (second == downtime.removal() || second == rejoin) {
      spans.accept(inSyncChange(leader, follower, second == rejoin ? "added" : "removed", state));
    }
    int partitions = 2 + leader.id % 7;
    List<Attribute> status = HEALTHY;
    if (second >= downtime.removal() && second < rejoin) {
      status =
          status(
              "active", partitions, 0, "replication.out_of_sync.brokers", List.of(follower.name));
    } else if (second >= downtime.stop() + 2 && second < downtime.removal()) {
      status =
          status(
              "active",
              0,
              partitions,
              "replication.stalled.brokers",
              List.of(follower.name),
              "replication.stalled.time",
              second - downtime.stop());
    }
    spans.accept(leader.report("replication.status", status));
  }

  private static Span brokerChange(KafkaServer observer, KafkaServer broker, String state) {
    return observer.event(
        "replication.broker_change",
        "replication.broker.id",
        broker.name,
        "replication.broker.state",
        state);
  }

  private static Span inSyncChange(
      KafkaServer leader, KafkaServer follower, String change, String state) {
    return leader.event(
        "replication.in_sync_change",
        "replication.follower.id",
        follower.name,
        "replication.in_sync.change",
        change,
        "replication.broker.state",
        state);
  }

  private static List<Attribute> status(
      String state, int underReplicated, int stalled, Object... pairs) {
    List<Attribute> all =
        new ArrayList<>(
            Spans.attributes(
                "replication.broker.state",
                state,
                "replication.partitions.under_replicated",
                underReplicated,
                "replication.partitions.stalled",
                stalled));
    all.addAll(Spans.attributes(pairs));
    return List.copyOf(all);
  }

  private static List<Attribute> quorumAt(int second) {
    if (second < ELECTION) {
      return FIRST_TERM;
    }
    return second < ELECTION + 2 ? NO_LEADER : SECOND_TERM;
  }

  private static List<Attribute> quorumStatus(String leader) {
    return Spans.attributes(
        "raft.protocol",
        "kraft",
        "raft.leader.id",
        leader,
        "raft.voters",
        List.of("kafka-1001", "kafka-1002", "kafka-1003"));
  }
}
