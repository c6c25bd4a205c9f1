/** Reads a Kafka cluster through its admin API, and reports the spans that the agent would. */
package io.meshspan.watcher.kafka;
