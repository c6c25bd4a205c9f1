package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;

import io.meshspan.store.model.Attribute;
import java.util.Collections;
import java.util.List;

/** The disk of one Cassandra node: a repair each night, and a large compaction every third. */
record RingStorage(int node) {
  static final int REPAIR = 3 * HOUR;
  static final int COMPACTION = 4 * HOUR;
  static final List<String> DIRECTORIES =
      List.of(
          "/var/lib/cassandra/data", "/var/lib/cassandra/commitlog", "/var/lib/cassandra/hints");

  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  /** The streams of a repair add compactions for ten minutes, which take as long to finish. */
  int pendingCompactions(int second) {
    return Math.max(0, 60 - Math.abs(second % DAY - REPAIR - 120 * node - 600) / 10);
  }

  List<Attribute> diskStatus(String directory, int second) {
    long stored = (300 - node % 5 * 20) * GIB + second * MIB / 50 + second % 900 * MIB;
    long free = 500 * GIB - stored - pendingCompactions(second) * 160L * MIB - compacted(second);
    return Spans.attributes(
        "mesh.disk.directory", directory, "mesh.disk.size", 500 * GIB, "mesh.disk.free", free);
  }

  List<Attribute> compactions(int second) {
    return Spans.attributes(
        "replication.compactions.directories",
        DIRECTORIES,
        "replication.compactions.reclaimable",
        Collections.nCopies(DIRECTORIES.size(), compacted(second)));
  }

  private long compacted(int second) {
    long written = (second % DAY - COMPACTION) * 64L * MIB;
    return (node + second / DAY) % 3 == 0 && written > 0 && written < 150 * GIB ? written : 0;
  }
}
