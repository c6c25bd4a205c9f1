/**
 * Measures the links of a node: round-trip time, jitter and loss. Probes use the same connections
 * as messages.
 *
 * <p>This package does not know routes, the links of other nodes, or how links are emulated.
 */
package io.meshspan.mesh.link;
