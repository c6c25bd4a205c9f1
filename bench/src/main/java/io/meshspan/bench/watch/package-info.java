/** What {@code meshspan watch kafka} names, and what it costs. */
package io.meshspan.bench.watch;
