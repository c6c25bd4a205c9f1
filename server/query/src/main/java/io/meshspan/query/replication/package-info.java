/**
 * The state of clusters with replicated partitions, from the family {@code replication}. Results
 * grow with brokers and steps of time, never with partitions or spans. Start at {@link
 * io.meshspan.query.replication.Replication}.
 */
package io.meshspan.query.replication;
