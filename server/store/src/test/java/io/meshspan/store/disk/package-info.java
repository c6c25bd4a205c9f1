/** Tests of the embedded store: restarts, kills, truncated and corrupt files, and full disks. */
package io.meshspan.store.disk;
