/**
 * Programs on Kafka's client. The client is not in the command's jar, so these classes load only in
 * a process that adds it to its class path.
 */
package io.meshspan.cli.kafka.client;
