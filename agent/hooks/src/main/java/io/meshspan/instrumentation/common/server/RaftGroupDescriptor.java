package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftProtocol;

/**
 * Describes a consensus group for its spans.
 *
 * @param observesAllVotes whether the hooks see every vote. If not, an election in which they saw
 *     none has no vote count.
 */
public record RaftGroupDescriptor(RaftProtocol protocol, String id, boolean observesAllVotes) {}
