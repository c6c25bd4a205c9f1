package io.meshspan.diagnosis.installation;

import java.util.Arrays;
import java.util.Random;
import java.util.function.ObjDoubleConsumer;

/** The waits of one coordinator in one second, as Cassandra's agent samples and reports them. */
final class PeerWaits {
  static final double IDLE = 0.002;

  private static final double LONG = 0.1;
  private static final int ROUNDS = 2;
  private static final int MAX_REPORTED = 4;

  private final double[] waits;
  private int waitedFor;

  /** Nodes are numbered from 0. */
  PeerWaits(int nodes) {
    waits = new double[nodes];
  }

  /** Adds requests that begin at random times, and take this many seconds. */
  void addRequests(Random random, int peer, double perSecond, double seconds) {
    add(peer, seconds - random.nextExponential() / (ROUNDS * perSecond));
  }

  void add(int peer, double seconds) {
    if (seconds > waits[peer]) {
      waitedFor += waits[peer] == 0 ? 1 : 0;
      waits[peer] = seconds;
    }
  }

  /** The lower median over this many local peers. */
  double usual(int peers) {
    if (2 * waitedFor <= peers) {
      return IDLE;
    }
    double[] sorted = waits.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length - 1 - peers / 2];
  }

  /** Passes on the peers that get a span, and begins the next second. */
  void drain(ObjDoubleConsumer<Integer> report) {
    for (int i = 0; i < Math.min(waitedFor, MAX_REPORTED); i++) {
      int longest = 0;
      for (int peer = 1; peer < waits.length; peer++) {
        longest = waits[peer] > waits[longest] ? peer : longest;
      }
      if (waits[longest] >= LONG) {
        report.accept(longest, waits[longest]);
      }
      waits[longest] = 0;
    }
    if (waitedFor > 0) {
      Arrays.fill(waits, 0);
      waitedFor = 0;
    }
  }
}
