/**
 * Append-only logs that survive a kill: frames with checksums, the lock of a directory, and syncs.
 *
 * <p>A frame's checksum is CRC-32C and covers its position in the log, so that a frame is valid
 * only at its own place. After a damaged frame, reading goes on with the next valid one. A frame
 * that a kill cut off was never acknowledged.
 *
 * <p>Depends on the JDK alone and knows nothing of what frames contain.
 */
package io.meshspan.log;
