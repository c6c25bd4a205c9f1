package io.meshspan.instrumentation.ratis;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/** A leader's {@link ReplicationRecorder}s, one for each follower. Thread-safe. */
final class FollowerReplications {
  private final GroupMember member;
  private final RaftServer.Division division;
  private final Map<ByteString, Follower> byId = new ConcurrentHashMap<>();

  FollowerReplications(GroupMember member, RaftServer.Division division) {
    this.member = member;
    this.division = division;
  }

  void sending(AppendEntriesRequestProto request) {
    ByteString id = request.getServerRequest().getReplyId();
    Follower follower = byId.get(id);
    if (follower == null || follower.replication.term() != request.getLeaderTerm()) {
      follower = new Follower(new ReplicationRecorder(member, request.getLeaderTerm(), timeout()));
      Follower previous = byId.put(id, follower);
      if (previous != null) {
        previous.replication.stopped();
      }
    }
    follower.replication.sending(request);
  }

  void responseReceived(AppendEntriesReplyProto reply) {
    Follower follower = byId.get(reply.getServerReply().getReplyId());
    if (follower != null) {
      follower.replication.responseReceived(reply);
    }
  }

  void deposedBy(RaftPeerId id) {
    Follower follower = byId.get(id.toByteString());
    if (follower != null) {
      follower.replication.deposed();
    }
  }

  /**
   * Ends overdue requests. A follower is reported as unreachable only while it is in the group and
   * this server leads.
   */
  void sweep() {
    DivisionInfo info = division.getInfo();
    byId.forEach(
        (id, follower) -> {
          boolean isInGroup = isInGroup(id);
          boolean wasRemoved = follower.wasInGroup && !isInGroup;
          follower.wasInGroup = isInGroup;
          if (!info.isLeader()
              || info.getCurrentTerm() != follower.replication.term()
              || wasRemoved) {
            byId.remove(id, follower);
            follower.replication.stopped();
          } else {
            follower.replication.sweep();
          }
        });
  }

  void stopped() {
    byId.values().forEach(follower -> follower.replication.stopped());
    byId.clear();
  }

  /** False for a new server that is still catching up. */
  private boolean isInGroup(ByteString id) {
    return division
            .getRaftConf()
            .getPeer(RaftPeerId.valueOf(id), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        != null;
  }

  private Duration timeout() {
    // Not RaftServerConfigKeys.Rpc.requestTimeout, which logs the value.
    TimeDuration timeout =
        division
            .getRaftServer()
            .getProperties()
            .getTimeDuration(
                RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_KEY,
                RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_DEFAULT,
                TimeUnit.MILLISECONDS);
    return Duration.ofMillis(timeout.toLong(TimeUnit.MILLISECONDS));
  }

  private static final class Follower {
    private final ReplicationRecorder replication;
    private boolean wasInGroup; // only used by the sweeping thread

    private Follower(ReplicationRecorder replication) {
      this.replication = replication;
    }
  }
}
