package io.meshspan.bench.diagnosis;

import io.meshspan.bench.process.FaultRuns;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.LinkFault;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Injects faults into the nodes 1 to 3 of a cluster, one at a time.
 *
 * @param jvmOptions of a node that is restarted
 */
record ClusterFaultInjector(Cluster cluster, List<String> jvmOptions) {
  private static final Duration SLOW_FLUSH = Duration.ofMillis(300);
  private static final Duration SLOW_WRITE = Duration.ofMillis(150);
  private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(2);

  /** Blocks until the fault has ended. Returns what the diagnosis should name. */
  List<InjectedFault> inject(ClusterFault fault) throws IOException, InterruptedException {
    int leader = awaitLeader();
    int follower = leader % 3 + 1;
    List<Integer> followers = List.of(follower, follower % 3 + 1);
    return switch (fault) {
      case KILL_LEADER -> kill(List.of(leader), 15);
      case KILL_FOLLOWERS -> kill(followers, 22);
      case PAUSE_LEADER -> pause(leader, 1, 15_000);
      case PAUSE_FOLLOWER -> pause(follower, 1, 15_000);
      case PAUSE_THRICE -> pause(follower, 3, 11_000);
      case SLOW_FLUSH_LEADER -> slowDisks(List.of(leader), SLOW_FLUSH, Duration.ZERO);
      case SLOW_FLUSH_FOLLOWER -> slowDisks(List.of(follower), SLOW_FLUSH, Duration.ZERO);
      case SLOW_WRITE_FOLLOWER -> slowDisks(List.of(follower), SLOW_FLUSH, SLOW_WRITE);
      case CUT -> cut(leader, List.of(follower), 45, "cut", linkName(leader, follower));
      case PARTITION -> cut(leader, followers, 25, "partition", cluster.nameOf(leader));
      case FULL_DISK -> fullDisk(follower);
      case RARE_SLOW_WRITES -> rareSlowWrites(follower);
      case LONG_FLUSH_FOLLOWER ->
          slowDisks(List.of(follower), Duration.ofMillis(3_900), Duration.ZERO);
      case LONG_FLUSH_ALL -> slowDisks(FaultRuns.NODES, Duration.ofMillis(2_500), Duration.ZERO);
      case HUNG_FOLLOWERS -> slowDisks(followers, Duration.ofSeconds(20), Duration.ZERO);
      case SHORT_PAUSES -> pause(leader, 8, 1_600);
      case PAUSE_AFTER_START -> pauseAfterStart(follower);
    };
  }

  private int awaitLeader() throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(ELECTION_TIMEOUT);
    while (Instant.now().isBefore(deadline)) {
      Optional<Cluster.Leader> leader = cluster.leader();
      if (leader.isPresent()) {
        return leader.get().id();
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
    throw cluster.failure(1, "has no leader");
  }

  private List<InjectedFault> kill(List<Integer> ids, int seconds)
      throws IOException, InterruptedException {
    Instant begin = Instant.now();
    ids.forEach(cluster::kill);
    TimeUnit.SECONDS.sleep(seconds);
    List<InjectedFault> kills =
        ids.stream().map(id -> ended("kill", cluster.nameOf(id), begin)).toList();
    FaultRuns.start(cluster, ids, jvmOptions);
    return kills;
  }

  private List<InjectedFault> pause(int id, int times, int millis)
      throws IOException, InterruptedException {
    Instant begin = Instant.now();
    for (int time = 0; time < times; time++) {
      TimeUnit.SECONDS.sleep(time == 0 ? 0 : 6);
      cluster.pause(id);
      TimeUnit.MILLISECONDS.sleep(millis);
      cluster.resume(id);
    }
    return List.of(ended("pause", cluster.nameOf(id), begin));
  }

  private List<InjectedFault> pauseAfterStart(int id) throws IOException, InterruptedException {
    cluster.stop(id);
    FaultRuns.start(cluster, List.of(id), jvmOptions);
    TimeUnit.SECONDS.sleep(2);
    return pause(id, 1, 25_000);
  }

  private List<InjectedFault> slowDisks(List<Integer> ids, Duration flush, Duration write)
      throws IOException, InterruptedException {
    Instant begin = Instant.now();
    for (int id : ids) {
      cluster.hostOf(id).setDiskDelays(flush, write);
    }
    TimeUnit.SECONDS.sleep(20);
    for (int id : ids) {
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ZERO);
    }
    return ids.stream().map(id -> ended("slow-disk", cluster.nameOf(id), begin)).toList();
  }

  private List<InjectedFault> rareSlowWrites(int id) throws IOException, InterruptedException {
    Instant begin = Instant.now();
    for (int time = 0; time < 5; time++) {
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ofMillis(1_200));
      TimeUnit.SECONDS.sleep(1);
      cluster.hostOf(id).setDiskDelays(Duration.ZERO, Duration.ZERO);
      TimeUnit.SECONDS.sleep(12);
    }
    return List.of(ended("slow-disk", cluster.nameOf(id), begin));
  }

  private List<InjectedFault> fullDisk(int id) throws IOException, InterruptedException {
    Instant begin = Instant.now();
    cluster.hostOf(id).setDiskFull(true);
    TimeUnit.SECONDS.sleep(20);
    InjectedFault fault = ended("failed-disk", cluster.nameOf(id), begin);
    cluster.kill(id); // unless the server has ended itself
    FaultRuns.start(cluster, List.of(id), jvmOptions);
    return List.of(fault);
  }

  private List<InjectedFault> cut(
      int id, List<Integer> others, int seconds, String kind, String target)
      throws InterruptedException {
    Instant begin = Instant.now();
    others.forEach(other -> cluster.setLinkFault(id, other, LinkFault.CUT));
    TimeUnit.SECONDS.sleep(seconds);
    others.forEach(other -> cluster.setLinkFault(id, other, LinkFault.NONE));
    return List.of(ended(kind, target, begin));
  }

  private String linkName(int one, int other) {
    return cluster.nameOf(Math.min(one, other)) + "--" + cluster.nameOf(Math.max(one, other));
  }

  private static InjectedFault ended(String kind, String target, Instant begin) {
    return new InjectedFault(kind, target, begin, Instant.now(), true);
  }
}
