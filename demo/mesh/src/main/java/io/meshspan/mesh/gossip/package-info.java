/**
 * State that nodes share without a coordinator: cluster membership (Apache Pekko), the nodes that
 * take part (an observed-remove set), link quality and intended votes (last-writer-wins maps in
 * which each node writes its own entries). The shared objects are delta-CRDTs: concurrent changes
 * merge, and after a partition all nodes have the changes of both sides.
 *
 * <p>A killed node becomes unreachable, is removed, and may return as a new incarnation. This
 * package does not measure links or calculate routes.
 */
package io.meshspan.mesh.gossip;
