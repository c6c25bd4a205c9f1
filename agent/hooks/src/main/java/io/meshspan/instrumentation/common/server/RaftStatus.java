package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftRole;
import java.util.List;

/**
 * A server's view of its group.
 *
 * @param leaderId null unless the server is the leader or is in contact with it
 */
public record RaftStatus(RaftRole role, long term, String leaderId, List<String> voters) {

  public boolean hasLeader() {
    return leaderId != null;
  }
}
