/** Real Kafka and ZooKeeper clusters, as processes from Maven's jars, with the packaged agent. */
package io.meshspan.agent.server;
