package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftRole;
import java.util.List;

/**
 * A server's view of its group.
 *
 * @param leaderId {@link #NO_LEADER} unless the server leads, or really hears from its leader
 */
public record RaftStatus(RaftRole role, long term, long leaderId, List<Long> voters) {
  public static final long NO_LEADER = -1;

  public boolean hasLeader() {
    return leaderId != NO_LEADER;
  }
}
