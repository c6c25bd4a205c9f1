/** Connects to a cluster, and explains why that fails. */
package io.meshspan.watcher.kafka.connection;
