/** What the agent costs a Kafka broker: processor time, memory, time to start, and spans. */
package io.meshspan.bench.kafka;
