/** Immutable bytes, their hashes, and a file of records. */
package io.meshspan.mesh.bytes;
