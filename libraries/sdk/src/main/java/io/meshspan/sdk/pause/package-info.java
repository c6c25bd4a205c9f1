/**
 * Detects pauses of the JVM, and records them as {@code mesh.node_pause}. Start with {@link
 * io.meshspan.sdk.pause.PauseDetector}.
 *
 * <p>All times are those of {@code System.nanoTime()}; only a span's timestamps come from the wall
 * clock. The module {@code java.management} is optional. Nothing here uses {@code
 * java.util.logging} or the platform MBean server: application servers replace both after an agent
 * has started, which fails once they are initialized.
 */
package io.meshspan.sdk.pause;
