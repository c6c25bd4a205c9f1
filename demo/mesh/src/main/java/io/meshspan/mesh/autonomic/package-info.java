/**
 * Self-management of a node: a MAPE-K loop (monitor, analyze, plan, execute over shared knowledge;
 * Kephart &amp; Chess 2003). Each cycle is a {@code mape_k.cycle} span with a child for each phase.
 * Analysis scores a round-trip time by its robust z-score (median and median absolute deviation),
 * anything else by a fixed limit. Planning prefers actions that have worked. A measure is reverted
 * when its reading is normal again.
 *
 * <p>This package reaches the node only through {@link ManagedNode}, and depends on no other
 * package of the mesh.
 */
package io.meshspan.mesh.autonomic;
