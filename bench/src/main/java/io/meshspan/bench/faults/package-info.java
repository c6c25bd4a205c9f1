/** The run and the score that all benchmarks of faults share. */
package io.meshspan.bench.faults;
