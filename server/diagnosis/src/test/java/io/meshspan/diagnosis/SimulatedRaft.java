package io.meshspan.diagnosis;

import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Raft's elections under random crashes, pauses and partitions, with an optional planted bug. */
final class SimulatedRaft {
  enum Bug {
    NONE,
    /** A candidate is elected by a majority of the servers that it reaches. */
    COUNTS_ONLY_REACHABLE_VOTERS,
    /** A leader stays, although it reaches no majority. */
    NEVER_STEPS_DOWN,
    /** The term is not written to disk. */
    FORGETS_TERM
  }

  private static final int TICKS_PER_SECOND = 10;

  final Scene scene = new Scene();

  /** When each span really ended, in seconds. */
  final Map<Span, Double> trueTimes = new HashMap<>();

  private final Random random;
  private final Bug bug;
  private final List<Server> servers;
  private final Map<Integer, Set<String>> leadersByTerm = new HashMap<>();
  private int tick;

  private final class Server {
    final String name;
    final double skew;
    int term;
    int votedInTerm;
    String role = "follower";
    String leader = "";
    int deadline;
    int side;
    int awayUntil;
    boolean hasCrashed;
    int pid;
    String reported = "";

    Server(String name, double skew) {
      this.name = name;
      this.skew = skew;
      start();
    }

    void start() {
      scene.describe(name, "service.name", "raft", "mesh.node.id", name, "process.pid", "" + ++pid);
      hasCrashed = false;
      term = bug == Bug.FORGETS_TERM ? 0 : term;
      follow(term, "");
    }

    void follow(int newTerm, String newLeader) {
      term = newTerm;
      role = "follower";
      leader = newLeader;
      deadline = tick + TICKS_PER_SECOND + random.nextInt(TICKS_PER_SECOND);
    }
  }

  /** Each server's clock is off by up to this many seconds. */
  SimulatedRaft(Random random, Bug bug, double maxSkew) {
    this.random = random;
    this.bug = bug;
    servers =
        IntStream.rangeClosed(1, random.nextBoolean() ? 3 : 5)
            .mapToObj(n -> new Server("n" + n, maxSkew * (2 * random.nextDouble() - 1)))
            .toList();
  }

  void run(int seconds) {
    int nextFault = 20 * TICKS_PER_SECOND;
    for (; tick < seconds * TICKS_PER_SECOND; tick++) {
      if (tick == nextFault) {
        injectFault();
        nextFault += (2 + random.nextInt(45)) * TICKS_PER_SECOND;
      }
      for (Server each : servers) {
        if (tick >= each.awayUntil) {
          if (each.hasCrashed) {
            each.start();
          }
          report(each); // a server that wakes still reports its old state
          step(each);
          report(each);
        }
      }
    }
  }

  boolean hadTwoLeadersInOneTerm() {
    return leadersByTerm.values().stream().anyMatch(each -> each.size() > 1);
  }

  private void injectFault() {
    Server victim = servers.get(random.nextInt(servers.size()));
    int type = random.nextInt(4);
    if (type < 2) {
      victim.awayUntil = tick + (1 + random.nextInt(40)) * TICKS_PER_SECOND;
      victim.hasCrashed |= type == 0;
    } else {
      servers.forEach(each -> each.side = type == 2 ? random.nextInt(3) : 0);
    }
  }

  private void step(Server server) {
    List<Server> reached =
        servers.stream()
            .filter(it -> !it.equals(server) && it.side == server.side)
            .filter(it -> tick >= it.awayUntil && !it.hasCrashed)
            .toList();
    int highest = reached.stream().mapToInt(each -> each.term).max().orElse(0);
    int voters = bug == Bug.COUNTS_ONLY_REACHABLE_VOTERS ? reached.size() + 1 : servers.size();
    if (server.role.equals("leader")) {
      if (highest > server.term) {
        server.follow(highest, "");
      } else if (2 * (reached.size() + 1) > voters || bug == Bug.NEVER_STEPS_DOWN) {
        server.deadline = tick + 2 * TICKS_PER_SECOND;
        reached.forEach(each -> each.follow(server.term, server.name));
      } else if (tick >= server.deadline) {
        server.follow(server.term, "");
      }
    } else if (tick >= server.deadline) {
      server.follow(server.term + 1, "");
      server.role = "candidate";
      server.votedInTerm = server.term;
      int votes = 1;
      for (Server each : reached) {
        if (each.term <= server.term && each.votedInTerm < server.term) {
          each.follow(server.term, "");
          each.votedInTerm = server.term;
          votes++;
        }
      }
      if (2 * votes > voters) {
        server.role = "leader";
        server.leader = server.name;
        leadersByTerm.computeIfAbsent(server.term, any -> new HashSet<>()).add(server.name);
      }
    }
  }

  private void report(Server server) {
    String state = tick / TICKS_PER_SECOND + " " + server.term + server.role + server.leader;
    if (!state.equals(server.reported)) {
      server.reported = state;
      double time = (double) tick / TICKS_PER_SECOND;
      Span status =
          scene
              .span(server.name, "raft.status", time + server.skew)
              .lasting(0)
              .with("raft.term", server.term)
              .with("raft.role", server.role)
              .with("raft.leader.id", server.leader)
              .with("raft.voters", servers.stream().map(each -> each.name).toList())
              .add();
      trueTimes.put(status, time);
    }
  }
}
