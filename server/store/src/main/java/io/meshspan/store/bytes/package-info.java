/**
 * Fixed-length and variable-length encodings for all files of the store. Corrupt input causes a
 * runtime exception, never a large allocation.
 */
package io.meshspan.store.bytes;
