package io.meshspan.bench.diagnosis;

import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.bench.faults.FaultBench;
import io.meshspan.bench.faults.InjectedFault;
import io.meshspan.bench.process.Poll;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.LinkFault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The faults of Kafka and ZooKeeper. An instance injects one of them into the nodes 1 to 3. */
final class ClusterFaultInjector {
  static final List<Fault> FAULTS =
      List.of(
          new Fault("kill-leader", "kill", on -> on.kill(List.of(on.leader), 15)),
          new Fault("kill-followers", "kill", on -> on.kill(on.followers, 22)),
          new Fault("pause-leader", "pause", on -> on.pause(on.leader, 1, 15_000)),
          new Fault("pause-follower", "pause", on -> on.pause(on.follower, 1, 15_000)),
          new Fault("pause-thrice", "pause", on -> on.pause(on.follower, 3, 11_000)),
          new Fault(
              "slow-flush-leader", "slow-disk", on -> on.slowDisks(List.of(on.leader), 300, 0)),
          new Fault(
              "slow-flush-follower", "slow-disk", on -> on.slowDisks(List.of(on.follower), 300, 0)),
          new Fault(
              "slow-write-follower",
              "slow-disk",
              on -> on.slowDisks(List.of(on.follower), 300, 150)),
          new Fault("cut", "cut", on -> on.cutLeaderFrom(List.of(on.follower), 45)),
          new Fault("partition", "partition", on -> on.cutLeaderFrom(on.followers, 25)),
          new Fault("full-disk", "failed-disk", on -> on.fullDisk(on.follower)),
          new Fault("rare-slow-writes", "slow-disk", on -> on.rareSlowWrites(on.follower)),
          new Fault(
              "long-flush-follower",
              "slow-disk",
              on -> on.slowDisks(List.of(on.follower), 3_900, 0)),
          new Fault("long-flush-all", "slow-disk", on -> on.slowDisks(FaultBench.NODES, 2_500, 0)),
          new Fault("hung-followers", "slow-disk", on -> on.slowDisks(on.followers, 20_000, 0)),
          new Fault("short-pauses", "pause", on -> on.pause(on.leader, 8, 1_600)),
          new Fault("pause-after-start", "pause", on -> on.pauseAfterStart(on.follower)));

  /** The others run only on request. Most of those imitate a published incident. */
  static final List<Fault> STANDARD = FAULTS.subList(0, 10);

  /** How long after its end a fault may be found. */
  private static final Duration GRACE = Duration.ofSeconds(12);

  /** A fault's name on the command line, and the kind of finding that must name it. */
  record Fault(String name, String kind, Injection injection) {
    boolean needsHostFaults() {
      return kind.endsWith("-disk");
    }
  }

  /** Injects and removes a fault, and calls {@code ended} for each subject that must be named. */
  interface Injection {
    void run(ClusterFaultInjector on) throws Exception;
  }

  private final FaultBench<?> bench;
  private final Cluster cluster;
  private final Fault fault;
  private final List<InjectedFault> injected = new ArrayList<>();
  private int leader;
  private int follower;
  private List<Integer> followers;
  private Instant begin;

  ClusterFaultInjector(FaultBench<?> bench, Cluster cluster, Fault fault) {
    this.bench = bench;
    this.cluster = cluster;
    this.fault = fault;
  }

  /** Blocks until the fault has ended. Returns what the diagnosis should name. */
  List<InjectedFault> inject() throws Exception {
    Poll.until("the cluster has a leader", this::findLeader);
    follower = leader % 3 + 1;
    followers = List.of(follower, follower % 3 + 1);
    begin = Instant.now();
    fault.injection().run(this);
    return injected;
  }

  private boolean findLeader() {
    leader = cluster.leader().map(Cluster.Leader::id).orElse(0);
    return leader > 0;
  }

  private void kill(List<Integer> ids, int seconds) throws Exception {
    ids.forEach(cluster::kill);
    TimeUnit.SECONDS.sleep(seconds);
    ids.forEach(id -> ended(cluster.nameOf(id)));
    bench.start(ids);
  }

  private void pause(int id, int times, int millis) throws Exception {
    for (int time = 0; time < times; time++) {
      TimeUnit.SECONDS.sleep(time == 0 ? 0 : 6);
      cluster.pause(id);
      TimeUnit.MILLISECONDS.sleep(millis);
      cluster.resume(id);
    }
    ended(cluster.nameOf(id));
  }

  private void pauseAfterStart(int id) throws Exception {
    bench.restart(id);
    TimeUnit.SECONDS.sleep(2);
    begin = Instant.now();
    pause(id, 1, 25_000);
  }

  private void slowDisks(List<Integer> ids, int flushMillis, int writeMillis) throws Exception {
    for (int id : ids) {
      cluster
          .hostOf(id)
          .setDiskDelays(Duration.ofMillis(flushMillis), Duration.ofMillis(writeMillis));
    }
    TimeUnit.SECONDS.sleep(20);
    for (int id : ids) {
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ZERO);
      ended(cluster.nameOf(id));
    }
  }

  private void rareSlowWrites(int id) throws Exception {
    for (int time = 0; time < 5; time++) {
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ofMillis(1_200));
      TimeUnit.SECONDS.sleep(1);
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ZERO);
      TimeUnit.SECONDS.sleep(12);
    }
    ended(cluster.nameOf(id));
  }

  private void fullDisk(int id) throws Exception {
    cluster.hostOf(id).setDiskFull(true);
    TimeUnit.SECONDS.sleep(20);
    ended(cluster.nameOf(id));
    cluster.kill(id); // unless the server has ended itself
    bench.start(List.of(id));
  }

  private void cutLeaderFrom(List<Integer> others, int seconds) throws InterruptedException {
    others.forEach(other -> cluster.setLinkFault(leader, other, LinkFault.CUT));
    TimeUnit.SECONDS.sleep(seconds);
    others.forEach(other -> cluster.setLinkFault(leader, other, LinkFault.NONE));
    ended(others.size() == 1 ? cluster.nameOfLink(leader, others.get(0)) : cluster.nameOf(leader));
  }

  private void ended(String subject) {
    var expected =
        ExpectedFinding.amongNodes(FaultBench.NODES.size(), fault.kind(), Set.of(subject));
    injected.add(new InjectedFault(fault.name(), expected, begin, Instant.now().plus(GRACE)));
  }
}
