package io.meshspan.store.node;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.ServiceInstance;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies a process by its resource. Absent texts are "".
 *
 * @param nodeId the resource's {@code mesh.node.id}
 * @param replica its pod, else its instance id, else its host
 * @param label a short form of {@code replica} for display; see {@link NodeLabels}
 * @param run distinguishes the processes of one node
 * @param showsRestarts whether {@code run} is known to change with each process
 * @param release changes with a deployment, but not with a restart
 * @param watcherId the resource's {@code mesh.watcher.id}
 */
public record ProcessIdentity(
    MeshId mesh,
    String service,
    String nodeId,
    String replica,
    String label,
    Workload workload,
    String run,
    boolean showsRestarts,
    String podUid,
    String release,
    String watcherId) {
  /** The attribute, of a resource or a span, that names a member. */
  public static final String NODE_ID = AttributeNames.MESH_NODE_ID;

  public static ProcessIdentity of(Resource resource) {
    String pod = ResourceText.of(resource, "k8s.pod.name");
    String shown =
        Stream.of("k8s.pod.name", "service.instance.id", "host.name")
            .map(key -> ResourceText.of(resource, key))
            .filter(id -> !id.isEmpty())
            .findFirst()
            .orElse("");
    String namespace = pod.isEmpty() ? "" : ResourceText.of(resource, "k8s.namespace.name");
    String start = join(resource, "process.creation.time", "k8s.container.restart_count");
    return new ProcessIdentity(
        MeshId.of(resource),
        resource.service(),
        ResourceText.of(resource, NODE_ID),
        namespace.isEmpty() ? shown : namespace + "/" + shown,
        ServiceInstance.label(shown, resource.service()),
        Workload.of(resource),
        join(
                resource,
                "service.instance.id",
                "host.name",
                "container.id",
                AttributeNames.PROCESS_PID)
            + start,
        // A container's process has the same pid each time.
        !start.isBlank()
            || (pod.isEmpty() && !join(resource, AttributeNames.PROCESS_PID).isBlank()),
        ResourceText.of(resource, "k8s.pod.uid"),
        join(resource, "service.version", "container.image.tags", "k8s.pod.uid").strip(),
        ResourceText.of(resource, AttributeNames.MESH_WATCHER_ID));
  }

  /** Whether it reads a cluster from outside. A watcher is no node: its spans are about others. */
  public boolean isWatcher() {
    return !watcherId.isEmpty();
  }

  private static String join(Resource resource, String... keys) {
    return Stream.of(keys)
        .map(key -> ResourceText.of(resource, key) + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the node of this process's spans that have no node id of their own. */
  public NodeKey key() {
    return nodeId.isEmpty()
        ? new NodeKey(mesh, service, replica, false)
        : new NodeKey(mesh, "", nodeId, true);
  }

  /**
   * Returns the node of a span. An id that only spans have, such as a Raft peer's {@code n0}, is
   * unique only within its service. A watcher names nodes as their own resources do.
   *
   * @param spanNodeId the span's own {@code mesh.node.id}; "" for none
   */
  public NodeKey key(String spanNodeId) {
    return namesOtherNode(spanNodeId)
        ? new NodeKey(mesh, isWatcher() ? "" : service, spanNodeId.strip(), true)
        : key();
  }

  /**
   * Returns true if a span's id names another node than the resource does. Start and stop spans use
   * the service's name if no id is set.
   */
  public boolean namesOtherNode(String spanNodeId) {
    String id = spanNodeId.strip();
    return !id.isEmpty() && !id.equals(nodeId) && !id.equals(service);
  }
}
