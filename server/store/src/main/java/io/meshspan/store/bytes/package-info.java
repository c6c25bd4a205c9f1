/**
 * Reads and writes numbers of fixed and variable length, for all files of the store. Damaged input
 * causes a runtime exception and never a large allocation.
 */
package io.meshspan.store.bytes;
