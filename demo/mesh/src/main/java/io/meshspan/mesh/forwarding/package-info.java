/**
 * Forwards messages over several hops. Each hop has two spans: a PRODUCER span where the message is
 * sent, whose context is in the frame, and a CONSUMER span below it where it is received. A message
 * over three hops is one trace over four nodes.
 *
 * <p>Messages are delivered at most once. Duplicates, and messages with too many hops, are dropped.
 */
package io.meshspan.mesh.forwarding;
