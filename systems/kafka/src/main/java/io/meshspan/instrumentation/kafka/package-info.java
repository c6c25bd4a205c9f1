/** The agent's hooks for Apache Kafka in KRaft mode. Internal. */
package io.meshspan.instrumentation.kafka;
