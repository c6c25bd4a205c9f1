package io.meshspan.instrumentation.ratis;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The leader state that one follower's appender uses to create requests and to report responses.
 */
final class TracedLeaderState implements LeaderState {
  private final LeaderState ratis;
  private final DivisionTracing division;

  TracedLeaderState(LeaderState ratis, DivisionTracing division) {
    this.ratis = ratis;
    this.division = division;
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequestProto(
      FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
    AppendEntriesRequestProto request =
        ratis.newAppendEntriesRequestProto(follower, entries, previous, callId);
    if (!entries.isEmpty()) {
      division.sending(request);
    }
    return request;
  }

  @Override
  public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
    division.responseReceived(reply);
    ratis.onAppendEntriesReply(appender, reply);
  }

  @Override
  public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
    boolean stepsDown = ratis.onFollowerTerm(follower, followerTerm);
    if (stepsDown) {
      division.deposedBy(follower.getId());
    }
    return stepsDown;
  }

  @Override
  public void restart(LogAppender appender) {
    ratis.restart(appender);
  }

  @Override
  public void checkHealth(FollowerInfo follower) {
    ratis.checkHealth(follower);
  }

  @Override
  public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
    ratis.onFollowerCommitIndex(follower, commitIndex);
  }

  @Override
  public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
    ratis.onFollowerSuccessAppendEntries(follower);
  }

  @Override
  public boolean isFollowerBootstrapping(FollowerInfo follower) {
    return ratis.isFollowerBootstrapping(follower);
  }
}
