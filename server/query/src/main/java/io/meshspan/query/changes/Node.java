package io.meshspan.query.changes;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A node of a change report, and when it sent spans. Compared by identity. */
final class Node {
  final Resource resource;
  final MeshId mesh;
  final String nodeId;

  /** Whether it is a member of a cluster, rather than a replica that any other can replace. */
  final boolean isMember;

  /** The addresses at which it listens. */
  final Set<String> addresses = new HashSet<>();

  final float[] spans;

  /** The latest start of a span in each step. */
  private final long[] latest;

  /** The times at which it did not run, or ran no thread. Its rates say nothing then. */
  final List<TimeRange> absences = new ArrayList<>();

  long firstAt = Long.MAX_VALUE;

  /** Whether it reports a status every few seconds. */
  boolean hasHeartbeat;

  Node(Resource resource, String nodeId, boolean isMember, int steps) {
    this.isMember = isMember;
    this.resource = resource;
    this.nodeId = nodeId;
    mesh = MeshId.of(resource);
    spans = new float[steps];
    latest = new long[steps];
  }

  void add(int step, long at, long count) {
    spans[step] += (float) count;
    latest[step] = Math.max(latest[step], at);
    firstAt = Math.min(firstAt, at);
  }

  /** The latest start of a span before a step; 0 if there is none. */
  long lastBefore(int step) {
    return Arrays.stream(latest, 0, step).max().orElse(0);
  }

  long lastAt() {
    return lastBefore(latest.length);
  }

  String service() {
    return resource.service();
  }

  boolean isAbsentAt(long time, long margin) {
    return absences.stream().anyMatch(each -> each.widenedBy(margin).contains(time));
  }
}
