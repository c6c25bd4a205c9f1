/**
 * Calculates the cheapest routes from the topology and the costs of links. Does not measure or send
 * anything.
 */
package io.meshspan.mesh.routing;
