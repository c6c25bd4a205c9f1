package io.meshspan.linearizability;

import static io.meshspan.linearizability.Operation.READ;
import static io.meshspan.linearizability.Operation.WRITE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks reads and writes of unique values in O(n log n), after Gibbons and Korach, Testing Shared
 * Memories, 1997. A write and the reads of its value are adjacent in any linearization. So there is
 * one unless two such clusters must each come before the other, or a read precedes its write.
 */
final class UniqueWrites {
  private UniqueWrites() {}

  private static final class Cluster {
    final String value;
    final long writtenFrom;
    long firstEnd;
    long lastStart;

    Cluster(String value, long start, long end) {
      this.value = value;
      writtenFrom = start;
      firstEnd = end;
      lastStart = start;
    }
  }

  /**
   * Returns the operations of at most two values that are not linearizable, or none. Returns empty
   * if this algorithm does not apply.
   */
  static Optional<List<Operation>> conflictIn(List<Operation> operations) {
    Map<String, Cluster> byValue = new HashMap<>(operations.size());
    List<Cluster> clusters = new ArrayList<>();
    clusters.add(new Cluster("", Long.MIN_VALUE, Long.MIN_VALUE));
    byValue.put("", clusters.get(0));
    for (Operation each : operations) {
      if (!each.is(READ)) {
        Cluster cluster = new Cluster(each.value(), each.start(), each.deadline());
        if (!each.is(WRITE) || byValue.put(each.value(), cluster) != null) {
          return Optional.empty();
        }
        clusters.add(cluster);
      }
    }
    List<Operation> unwritten = List.of();
    for (Operation each : operations) {
      Cluster cluster = each.is(READ) ? byValue.get(each.value()) : null;
      if (cluster != null) {
        cluster.firstEnd = Math.min(cluster.firstEnd, each.end());
        cluster.lastStart = Math.max(cluster.lastStart, each.start());
      } else if (each.is(READ) && unwritten.isEmpty()) {
        unwritten = List.of(each);
      }
    }
    clusters.sort(Comparator.comparingLong(it -> it.firstEnd));
    int oldest = 0; // the first cluster that may still be read
    for (int i = 0; i < clusters.size(); i++) {
      Cluster cluster = clusters.get(i);
      while (oldest < i && clusters.get(oldest).lastStart <= cluster.firstEnd) {
        oldest++;
      }
      if (cluster.firstEnd < cluster.writtenFrom) {
        return Optional.of(operationsOf(cluster, cluster, operations));
      } else if (oldest < i && clusters.get(oldest).firstEnd < cluster.lastStart) {
        return Optional.of(operationsOf(clusters.get(oldest), cluster, operations));
      }
    }
    return Optional.of(unwritten);
  }

  private static List<Operation> operationsOf(Cluster one, Cluster other, List<Operation> all) {
    return all.stream()
        .filter(it -> it.value().equals(one.value) || it.value().equals(other.value))
        .toList();
  }
}
