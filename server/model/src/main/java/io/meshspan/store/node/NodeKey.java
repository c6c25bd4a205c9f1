package io.meshspan.store.node;

/**
 * Identifies a node over the lifetimes of its processes.
 *
 * @param service "" for a member that its resource names: all services on it are one node
 * @param id a member's id; for a replica its pod, else its instance id, else its host, else ""
 * @param isNamed whether the id is a {@code mesh.node.id}, and so the node's name
 */
public record NodeKey(MeshId mesh, String service, String id, boolean isNamed) {}
