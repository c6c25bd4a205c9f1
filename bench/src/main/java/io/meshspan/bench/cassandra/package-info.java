/** Faults of a Cassandra cluster, and what the agent costs a node. */
package io.meshspan.bench.cassandra;
