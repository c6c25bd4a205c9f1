/** The agent's hooks for Apache Cassandra. Internal. */
package io.meshspan.instrumentation.cassandra;
