package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.ServiceInstance;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.NodeLabels;
import io.meshspan.store.node.ProcessIdentity;
import java.util.stream.Stream;

/** Finds spans by a name that {@link NodeNames} gives. */
public final class NodeSearch {
  private NodeSearch() {}

  /**
   * The spans of the processes that a name refers to: a service, an instance id or a node, each
   * with or without {@code @mesh}.
   */
  public static SpanPredicate spansOf(String name, QueryService queries) {
    return ResourcePredicates.cached(resource -> refersTo(name, resource, queries.nodes()));
  }

  /**
   * Whether findings may call a process's node by this name. A replica's name changes when it gets
   * peers.
   */
  public static boolean isNameOf(String local, ProcessIdentity process, NodeDirectory directory) {
    NodeKey key = directory.keyOf(process, "");
    return local.equals(process.service() + " " + key.id())
        || Stream.of(true, false)
            .map(
                isAlone ->
                    NodeLabels.name(key, process, isAlone, each -> directory.isTaken(each, key)))
            .anyMatch(local::equals);
  }

  private static boolean refersTo(String name, Resource resource, NodeDirectory directory) {
    if (ServiceInstance.isCalled(name, resource)) {
      return true;
    }
    ProcessIdentity process = directory.processOf(resource);
    String local = process.mesh().local(name);
    NodeKey key = directory.keyOf(process, "");
    return ServiceInstance.isCalled(local, resource)
        || local.equals(process.service() + " " + key.id())
        || local.equals(
            NodeLabels.name(
                key, process, /* isAlone= */ false, each -> directory.isTaken(each, key)));
  }
}
