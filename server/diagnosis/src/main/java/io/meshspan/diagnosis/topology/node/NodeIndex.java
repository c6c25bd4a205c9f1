package io.meshspan.diagnosis.topology.node;

import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.NodeLabels;
import io.meshspan.store.node.ProcessIdentity;
import io.meshspan.store.node.Workload;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * All nodes, by key and by name. When it is full it evicts replicas first, and missing nodes last.
 */
final class NodeIndex {
  private final Map<MeshId, MeshIndex> meshes = new HashMap<>();
  private final BoundedMap<NodeKey, Node> byKey;
  private final LongSupplier minSilence;
  private int lastNumber;

  NodeIndex(LongSupplier minSilence, Runnable onActiveDropped) {
    this.minSilence = minSilence;
    this.byKey =
        new BoundedMap<NodeKey, Node>(
                Nodes.MAX_NODES,
                node -> node.activity().lastSeenAt(),
                onActiveDropped,
                this::unlist)
            .rankedBy(
                node -> node.state().isMissing() ? 2 : node.isMember() && node.isUp() ? 1 : 0);
  }

  /** Returns null if there is none. */
  Node get(NodeKey key) {
    return byKey.get(key);
  }

  /** Adds the node of a process. */
  Node add(NodeKey key, ProcessIdentity process, long now) {
    Node node = byKey.getOrAdd(key, any -> create(key, process, now), now);
    if (key.isNamed() || process.workload() == Workload.STATEFUL_POD) {
      node.becomeMember(false);
    }
    return node;
  }

  private Node create(NodeKey key, ProcessIdentity process, long now) {
    for (boolean isAlone : new boolean[] {true, false}) {
      dropPlaceholder(key.mesh(), NodeLabels.name(key, process, isAlone, any -> false));
    }
    MeshIndex mesh = meshes.computeIfAbsent(key.mesh(), MeshIndex::new);
    ServiceNodes service = mesh.service(process.service(), now);
    Node first = mesh.named(process.service());
    if (first != null && !first.isNamed() && first.service().equals(service) && !key.isNamed()) {
      mesh.rename(first, name(mesh, first.key(), first.firstProcess().orElseThrow(), false, first));
    }
    boolean isAlone = service.nodes().stream().allMatch(Node::isNamed);
    Node node =
        new Node(
            ++lastNumber,
            key,
            name(mesh, key, process, isAlone, null),
            process,
            service,
            minSilence,
            now);
    mesh.add(node, now);
    return node;
  }

  private static String name(
      MeshIndex mesh, NodeKey key, ProcessIdentity process, boolean isAlone, Node self) {
    return NodeLabels.name(
        key, process, isAlone, name -> mesh.named(name) != null && !mesh.named(name).equals(self));
  }

  /**
   * Adds a placeholder for a member that has sent no span. A node with that name or alias replaces
   * it.
   */
  Node addPlaceholder(MeshId id, String name, long now) {
    NodeKey key = new NodeKey(id, "", "\n" + name, true); // no process has an id with a line break
    Node node =
        byKey.getOrAdd(
            key,
            any -> {
              MeshIndex mesh = meshes.computeIfAbsent(id, MeshIndex::new);
              Node added =
                  new Node(++lastNumber, key, name, null, mesh.service("", now), minSilence, now);
              mesh.add(added, now);
              return added;
            },
            now);
    node.becomeMember(true);
    return node;
  }

  void dropPlaceholder(MeshId mesh, String name) {
    Optional<Node> placeholder = named(mesh, name).filter(node -> node.firstProcess().isEmpty());
    placeholder.ifPresent(Node::onReplaced);
    placeholder.ifPresent(this::remove);
  }

  Optional<Node> named(MeshId mesh, String name) {
    return Optional.ofNullable(meshes.get(mesh)).map(each -> each.named(name));
  }

  Stream<Node> nodesOf(MeshId mesh, String service) {
    return Stream.ofNullable(meshes.get(mesh)).flatMap(each -> each.nodesOf(service));
  }

  /** If it still runs, its next span must not look like that of a replacement for another. */
  void forget(Node node) {
    node.service().onForgotten(node);
    remove(node);
  }

  void remove(Node node) {
    byKey.remove(node.key());
    unlist(node);
  }

  private void unlist(Node node) {
    MeshIndex mesh = node.service().directory();
    mesh.remove(node);
    node.retire();
    if (mesh.isEmpty()) {
      meshes.remove(mesh.id());
    }
  }

  Collection<Node> all() {
    return byKey.values();
  }

  Stream<ServiceNodes> services() {
    return meshes.values().stream().flatMap(mesh -> mesh.services().stream());
  }

  Stream<MeshId> meshes() {
    return meshes.keySet().stream();
  }
}
