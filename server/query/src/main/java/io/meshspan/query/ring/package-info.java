/**
 * The state of clusters without leaders, from the family {@code replication}. Results grow with
 * nodes and steps of time, never with pairs of nodes. Start at {@link
 * io.meshspan.query.ring.Rings}.
 */
package io.meshspan.query.ring;
