package io.meshspan.query.nodes;

import io.meshspan.model.CappedMap;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.NodeLabels;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The nodes that were seen last, in arriving spans and in results. One trace shows neither that a
 * service has other replicas, nor which member a process hosts. Thread-safe.
 */
public final class NodeDirectory {
  private static final int MAX_NODES = 10_000;
  private static final int MAX_ID_CHARS = 1_000;
  private static final int MAX_LAUNCHES = 2_000;
  private static final int MAX_RESOURCE_BYTES = 16_000;

  /**
   * Nodes whose spans are further apart may have the same name. The diagnosis keeps a replica as
   * long.
   */
  private static final long TOGETHER = Duration.ofMinutes(15).toNanos();

  /** Exporters vary a node's lag by less. It counts once it has held for twice as long. */
  private static final long JITTER = Duration.ofSeconds(10).toNanos();

  private record InMesh(MeshId mesh, String name) {}

  private static final class Node {
    final NodeKey key;
    final InMesh name;
    long first;
    long last;

    // How long after their start its newest spans arrive, and since when that has been so.
    long lag;
    long lagSince;
    boolean isLagSteady;

    Node(NodeKey key, String name, long first, long last) {
      this.key = key;
      this.name = new InMesh(key.mesh(), name);
      this.first = first;
      this.last = last;
    }

    void onNewestSpan(long start, long now) {
      if (Math.abs(now - start - lag) > JITTER) {
        lag = now - start;
        lagSince = now;
      }
      isLagSteady = now - lagSince >= 2 * JITTER;
    }

    boolean ranWith(long otherFirst, long otherLast) {
      return first - TOGETHER <= otherLast && otherFirst - TOGETHER <= last;
    }

    boolean ranWith(Node other) {
      return !equals(other) && ranWith(other.first, other.last);
    }
  }

  private final Map<Resource, ProcessIdentity> processes =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** The member that a process's spans name; empty if they name several. Least recent first. */
  private final Map<ProcessIdentity, Optional<NodeKey>> hosted = CappedMap.lru(MAX_NODES);

  private final Map<NodeKey, Node> nodes = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<String, Resource> byLaunch = CappedMap.lru(MAX_LAUNCHES);
  private final Map<InMesh, Node> byName = new HashMap<>();
  private final Map<InMesh, Set<Node>> replicasByService = new HashMap<>();

  /** The span's own {@code mesh.node.id}; "" for none. */
  public static String nodeIdOf(Span span) {
    return Attribute.text(span.attributes(), ProcessIdentity.NODE_ID).orElse("");
  }

  /** {@link ProcessIdentity#of}, cached. */
  public ProcessIdentity processOf(Resource resource) {
    ProcessIdentity process = processes.get(resource);
    if (process == null) {
      process = ProcessIdentity.of(resource);
      processes.put(resource, process);
    }
    return process;
  }

  /** Learns the nodes of recorded spans. */
  public void observe(List<Span> batch) {
    observe(batch, 0);
  }

  /** Learns the nodes of arriving spans. Takes the lock once for each run of spans of one node. */
  @SuppressWarnings("ReferenceEquality") // spans of a batch share their resource
  public void observe(List<Span> batch, long now) {
    for (Span span : batch) {
      if (span.name().equals(SpanNames.RUNTIME_STATUS)) {
        addLaunch(Launch.read(SpanFields.of(span)), span.resource());
      }
    }
    int next = 0;
    while (next < batch.size()) {
      Span head = batch.get(next++);
      ProcessIdentity process = processOf(head.resource());
      String nodeId = nodeIdOf(head);
      long first = head.startEpochNanos();
      long last = first;
      for (; next < batch.size() && batch.get(next).resource() == head.resource(); next++) {
        Span span = batch.get(next);
        String own = nodeIdOf(span);
        if (!own.isEmpty() && !own.equals(nodeId)) {
          if (!nodeId.isEmpty()) {
            break;
          }
          nodeId = own;
        }
        first = Math.min(first, span.startEpochNanos());
        last = Math.max(last, span.startEpochNanos());
      }
      add(process, nodeId, first, last, now);
    }
  }

  /**
   * Learns that a process sent spans that started from {@code first} to {@code last}.
   *
   * @param nodeId that of the spans; "" for none
   */
  public void add(ProcessIdentity process, String nodeId, long first, long last) {
    add(process, nodeId, first, last, 0);
  }

  private synchronized void add(
      ProcessIdentity process, String nodeId, long first, long last, long now) {
    if (Math.max(nodeId.length(), lengthOf(process)) > MAX_ID_CHARS) {
      return;
    }
    if (!process.isWatcher() && process.nodeId().isEmpty() && process.namesOtherNode(nodeId)) {
      host(process, process.key(nodeId));
    }
    NodeKey key = keyOf(process, nodeId);
    Node node = nodes.get(key);
    if (node != null) {
      if (now != 0 && last > node.last) {
        node.onNewestSpan(last, now);
      }
      node.first = Math.min(node.first, first);
      node.last = Math.max(node.last, last);
      return;
    }
    String name =
        NodeLabels.name(
            key,
            process,
            /* isAlone= */ false,
            each -> {
              Node owner = byName.get(new InMesh(key.mesh(), each));
              return owner != null && owner.ranWith(first, last);
            });
    insert(new Node(key, name, first, last));
  }

  private synchronized void addLaunch(Launch launch, Resource resource) {
    if (!launch.isPending()
        && !launch.id().isEmpty()
        && SpanHeapUsage.of(resource.attributes()) <= MAX_RESOURCE_BYTES) {
      byLaunch.put(launch.id(), resource);
    }
  }

  /** The latest process with this {@code runtime.launch.id} that knew its node. */
  public synchronized Optional<Resource> launchedAs(String launchId) {
    return Optional.ofNullable(byLaunch.get(launchId));
  }

  private static int lengthOf(ProcessIdentity process) {
    return process.mesh().name().length()
        + process.service().length()
        + process.nodeId().length()
        + process.replica().length()
        + process.run().length()
        + process.release().length();
  }

  private void host(ProcessIdentity process, NodeKey member) {
    Optional<NodeKey> known = hosted.get(process);
    if (known == null) {
      hosted.put(process, Optional.of(member));
      remove(process.key());
    } else if (!known.equals(Optional.of(member))) {
      hosted.put(process, Optional.empty());
    }
  }

  private void insert(Node node) {
    nodes.put(node.key, node);
    byName.put(node.name, node);
    if (!node.key.isNamed()) {
      replicasByService.computeIfAbsent(serviceOf(node.key), any -> new HashSet<>()).add(node);
    }
    if (nodes.size() > MAX_NODES) {
      remove(nodes.keySet().iterator().next());
    }
  }

  private void remove(NodeKey key) {
    Node node = nodes.remove(key);
    if (node != null) {
      byName.remove(node.name, node);
      replicasByService.computeIfPresent(
          serviceOf(key), (any, all) -> all.remove(node) && all.isEmpty() ? null : all);
    }
  }

  private static InMesh serviceOf(NodeKey key) {
    return new InMesh(key.mesh(), key.service());
  }

  /**
   * The node of a span. All spans of a process that hosts one member are that member's.
   *
   * @param nodeId the span's own; "" for none
   */
  public synchronized NodeKey keyOf(ProcessIdentity process, String nodeId) {
    return process.namesOtherNode(nodeId)
        ? process.key(nodeId)
        : hosted.getOrDefault(process, Optional.empty()).orElseGet(process::key);
  }

  /**
   * How long before this time a node's spans end only because its clock is behind, or its export is
   * always late. 0 for a node that has sent later spans.
   */
  public synchronized long lagAt(long time, NodeKey key) {
    Node node = nodes.get(key);
    return node != null && node.isLagSteady && node.last < time ? Math.max(0, node.lag) : 0;
  }

  /** Whether no other replica of the node's service is known to have run beside it. */
  public synchronized boolean isAlone(NodeKey key) {
    Node node = nodes.get(key);
    return node == null
        || key.isNamed()
        || replicasByService.get(serviceOf(key)).stream().noneMatch(node::ranWith);
  }

  /** Whether another node that ran beside this one had the name first. */
  public synchronized boolean isTaken(String name, NodeKey key) {
    Node node = nodes.get(key);
    Node owner = byName.get(new InMesh(key.mesh(), name));
    return node != null && owner != null && !node.name.name().equals(name) && owner.ranWith(node);
  }
}
