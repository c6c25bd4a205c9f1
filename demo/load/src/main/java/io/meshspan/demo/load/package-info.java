/**
 * {@code meshspan load}: sends the spans of a {@link io.meshspan.demo.load.mesh.SyntheticMesh} to a
 * backend at a given rate, and accounts for each.
 */
package io.meshspan.demo.load;
