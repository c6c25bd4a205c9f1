/** The static topology: nodes, addresses and links. The same on every node. */
package io.meshspan.mesh.topology;
