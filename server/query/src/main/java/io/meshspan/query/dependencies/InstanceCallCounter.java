package io.meshspan.query.dependencies;

import io.meshspan.query.limits.Completeness;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** Counts calls between instances within a time limit. An instance is a service on a node. */
final class InstanceCallCounter implements ServiceCallObserver {
  private final DependencyCounter count;
  private final NodeDirectory directory;
  private final IdentityHashMap<Resource, String> namesByIdentity = new IdentityHashMap<>();

  /** A second cache by equality, because each segment has its own copy of a resource. */
  private final Map<Resource, String> namesByEquality = new HashMap<>();

  private final Map<String, Resource> instances = new HashMap<>();

  InstanceCallCounter(Deadline deadline, NodeDirectory directory) {
    this.count = new DependencyCounter(deadline);
    this.directory = directory;
  }

  @Override
  public String nameOf(Resource resource) {
    return namesByIdentity.computeIfAbsent(
        resource, any -> namesByEquality.computeIfAbsent(any, this::register));
  }

  private String register(Resource resource) {
    ProcessIdentity process = directory.processOf(resource);
    NodeKey node = directory.keyOf(process, "");
    String name = process.service() + "\n" + node;
    instances.put(name, resource);
    return name;
  }

  @Override
  public Next accept(String caller, String callee, long calls) {
    return count.accept(caller, callee, calls);
  }

  /** Omits calls within an instance. With a mesh, keeps only calls that begin or end in it. */
  InstanceCalls<Resource> result(Optional<MeshId> mesh) {
    Dependencies all = count.result();
    return new InstanceCalls<>(
        all.sorted().stream()
            .filter(each -> !each.parent().equals(each.child()))
            .sorted(Comparator.comparingLong(Dependency::calls).reversed())
            .map(
                each ->
                    new InstanceCalls.Edge<>(
                        instances.get(each.parent()), instances.get(each.child()), each.calls()))
            .filter(edge -> mesh.map(each -> touches(edge, each)).orElse(true))
            .toList(),
        all.completeness() != Completeness.COMPLETE);
  }

  private static boolean touches(InstanceCalls.Edge<Resource> edge, MeshId mesh) {
    return MeshId.of(edge.caller()).equals(mesh) || MeshId.of(edge.callee()).equals(mesh);
  }
}
