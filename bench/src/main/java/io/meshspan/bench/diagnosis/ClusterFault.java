package io.meshspan.bench.diagnosis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeSet;

/** A fault that {@code bench/run faults} injects into a cluster of three. */
enum ClusterFault {
  KILL_LEADER,
  KILL_FOLLOWERS,
  PAUSE_LEADER,
  PAUSE_FOLLOWER,
  PAUSE_THRICE,
  SLOW_FLUSH_LEADER,
  SLOW_FLUSH_FOLLOWER,
  SLOW_WRITE_FOLLOWER,
  CUT,
  PARTITION,
  FULL_DISK,
  RARE_SLOW_WRITES,
  LONG_FLUSH_FOLLOWER,
  LONG_FLUSH_ALL,
  HUNG_FOLLOWERS,
  SHORT_PAUSES,
  PAUSE_AFTER_START;

  /** The others run only on request. Most of those imitate a published incident. */
  static final List<ClusterFault> STANDARD = List.copyOf(EnumSet.range(KILL_LEADER, PARTITION));

  /** Each round has each fault once, in an order that depends only on the seed. */
  static List<ClusterFault> timetable(Collection<ClusterFault> faults, int rounds, long seed) {
    Random random = new Random(seed);
    List<ClusterFault> timetable = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      List<ClusterFault> shuffled = new ArrayList<>(new TreeSet<>(faults));
      Collections.shuffle(shuffled, random);
      timetable.addAll(shuffled);
    }
    return timetable;
  }

  boolean needsHostFaults() {
    return name().startsWith("SLOW_") || EnumSet.range(FULL_DISK, HUNG_FOLLOWERS).contains(this);
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
