/** Compares a server that has the agent with equal servers of its cluster that do not. */
package io.meshspan.bench.cost;
