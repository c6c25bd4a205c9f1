package io.meshspan.bench.cassandra;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** The faults that {@link CassandraFaultInjector} injects. */
enum CassandraFault {
  KILL,
  PAUSE,
  CUT,
  SLOW_DISK,
  TOMBSTONES,
  HOT_PARTITION,
  TWO_DOWN,
  SLOW_REPLICA,
  FLAPPING_NODE,
  EXPIRING_HINTS,
  LARGE_PARTITION,
  COMPACTION_BACKLOG,
  SCHEMA_DISAGREEMENT,
  FULL_DISK,
  CLOCK_SKEW;

  private static final int FAULTS_PER_RUN = 20;

  /** Each fault once, and five of the first seven twice, in a random order. */
  static List<CassandraFault> timetable(Random random) {
    List<CassandraFault> repeated = new ArrayList<>(EnumSet.range(KILL, TWO_DOWN));
    Collections.shuffle(repeated, random);
    List<CassandraFault> faults = new ArrayList<>(List.of(values()));
    faults.addAll(repeated.subList(0, FAULTS_PER_RUN - faults.size()));
    Collections.shuffle(faults, random);
    return faults;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
