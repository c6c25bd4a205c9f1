package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftProtocol;

/** Names a consensus group in spans. */
public record RaftGroup(RaftProtocol protocol, String id) {}
