package io.meshspan.instrumentation.cassandra;

import io.meshspan.api.replication.RingState;

/** The node's own state. {@code failedRequests} and {@code droppedWrites} count from its start. */
record NodeReading(
    RingState state,
    String datacenter,
    String rack,
    String address,
    String schemaVersion,
    long failedRequests,
    long droppedWrites,
    long blockedWrites) {}
