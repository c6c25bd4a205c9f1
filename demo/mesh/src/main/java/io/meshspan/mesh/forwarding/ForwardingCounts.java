package io.meshspan.mesh.forwarding;

/**
 * The number of messages on one node since it started.
 *
 * @param sent created by this node
 * @param forwarded received for another node and sent on
 * @param delivered received for this node
 * @param dropped dropped: no route, no link, not allowed, or in a loop
 */
public record ForwardingCounts(long sent, long forwarded, long delivered, long dropped) {}
