/**
 * Unmodified Kafka brokers as processes, for the demo and the benchmark. Kafka is downloaded when
 * it is needed, and is never on this program's class path.
 */
package io.meshspan.cli.kafka;
