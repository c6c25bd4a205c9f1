/**
 * The storage of a memtable: recent spans, encoded in arrays of numbers and bytes. As objects they
 * would fill the old generation, whose collections pause the backend.
 *
 * <p>Rows are only appended, by one writer at a time. A reader notes how many are published when it
 * starts, and ignores later ones.
 */
package io.meshspan.store.memtable;
