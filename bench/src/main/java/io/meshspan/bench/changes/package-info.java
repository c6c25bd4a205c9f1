/** Writes the prompts with which change reports are scored; see {@code bench/faults.md}. */
package io.meshspan.bench.changes;
