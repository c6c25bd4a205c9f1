package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.store.node.MeshId;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/** The nodes of one mesh that have one {@code service.name}. */
public final class Service {
  /** In a cluster with this many pods, some are always being replaced. */
  private static final int LARGE_CLUSTER = 100;

  /** A service whose replicas have changed within this time is one that scales. */
  private static final long CHANGE_IS_KEPT = 24 * 60 * MINUTE;

  private static final int MAX_CALLERS = 32;

  private final Mesh mesh;
  private final String name;
  private final long firstSeenAt;
  private final Set<Node> nodes = new LinkedHashSet<>();
  private final Set<Service> callers = new LinkedHashSet<>();
  private final UnansweredCalls unanswered = new UnansweredCalls();
  private long requests;
  private long joinedAt = NEVER;
  private long leftAt = NEVER;

  Service(Mesh mesh, String name, long now) {
    this.mesh = mesh;
    this.name = name;
    this.firstSeenAt = now;
  }

  public String name() {
    return name;
  }

  public MeshId mesh() {
    return mesh.id();
  }

  Mesh directory() {
    return mesh;
  }

  Set<Node> nodes() {
    return nodes;
  }

  void add(Node node, long now) {
    nodes.add(node);
    if (now - firstSeenAt > Lifecycle.SETTLING) {
      joinedAt = now;
    }
  }

  void onReplicaLeft(long now) {
    leftAt = now;
  }

  /** When a node last joined that was not there from the start. */
  long joinedAt() {
    return joinedAt;
  }

  /** Whether replicas have come or gone before. */
  boolean scales(long now) {
    long changedAt = Math.max(joinedAt, leftAt);
    return changedAt != NEVER && now - changedAt < CHANGE_IS_KEPT;
  }

  boolean isInLargeCluster() {
    return mesh.pods() >= LARGE_CLUSTER;
  }

  /** Whether none of its nodes is watched any longer. */
  public boolean isGone() {
    return nodes.isEmpty();
  }

  public boolean hasReplicas() {
    return nodes.size() > 1;
  }

  long addRequest() {
    return ++requests;
  }

  long requests() {
    return requests;
  }

  /** Notes that a client span of that service had a server span of this one. */
  public void addCaller(Service caller) {
    if (!callers.contains(caller)) {
      callers.removeIf(Service::isGone);
      if (callers.size() < MAX_CALLERS) {
        callers.add(caller);
      }
    }
  }

  public Set<Service> callers() {
    return Collections.unmodifiableSet(callers);
  }

  /** The calls of this service to others. */
  UnansweredCalls unanswered() {
    return unanswered;
  }
}
