/** The speed of the linearizability checker. */
package io.meshspan.bench.history;
