/** Checks the exported spans of the synthetic mesh. */
package io.meshspan.demo.load.mesh;
