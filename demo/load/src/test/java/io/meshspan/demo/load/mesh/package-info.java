/** Checks the exported spans of the synthetic mesh. */
package io.meshspan.cli.load.mesh;
