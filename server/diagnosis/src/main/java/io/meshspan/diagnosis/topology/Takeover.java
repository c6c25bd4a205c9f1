package io.meshspan.diagnosis.topology;

import io.meshspan.diagnosis.topology.node.Node;

/**
 * A node has replaced another as the leader or coordinator of a group.
 *
 * @param end by the successor's clock
 * @param arrivedAt by the backend's
 */
public record Takeover(Node deposed, Node successor, String sentence, long end, long arrivedAt) {}
