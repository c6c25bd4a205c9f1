/** What all processes of the mesh share: options, logging, and the parent process. */
package io.meshspan.mesh.process;
