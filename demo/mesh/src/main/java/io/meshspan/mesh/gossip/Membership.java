package io.meshspan.mesh.gossip;

import io.meshspan.mesh.topology.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of the mesh, as one node sees them.
 *
 * @param reachable members that respond, including this node
 * @param unreachable members that do not respond
 */
public record Membership(Set<NodeId> reachable, Set<NodeId> unreachable) {
  /** Before the node has joined, and after it was excluded. */
  public static final Membership ALONE = new Membership(Set.of(), Set.of());

  public Membership {
    reachable = Collections.unmodifiableSet(new TreeSet<>(reachable));
    unreachable = Collections.unmodifiableSet(new TreeSet<>(unreachable));
  }
}
