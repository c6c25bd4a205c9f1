/** How well the diagnosis names injected faults, and what it costs. */
package io.meshspan.bench.diagnosis;
