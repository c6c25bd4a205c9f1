package io.meshspan.instrumentation.ratis;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/** Wraps the leader state, to observe the requests and responses of one follower's appender. */
final class TracedLeaderState implements LeaderState {
  private final LeaderState delegate;
  private final DivisionTracing division;

  TracedLeaderState(LeaderState delegate, DivisionTracing division) {
    this.delegate = delegate;
    this.division = division;
  }

  @Override
  public AppendEntriesRequestProto newAppendEntriesRequestProto(
      FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
    AppendEntriesRequestProto request =
        delegate.newAppendEntriesRequestProto(follower, entries, previous, callId);
    if (!entries.isEmpty()) {
      division.sending(request);
    }
    return request;
  }

  @Override
  public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
    division.responseReceived(reply);
    delegate.onAppendEntriesReply(appender, reply);
  }

  @Override
  public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
    boolean stepsDown = delegate.onFollowerTerm(follower, followerTerm);
    if (stepsDown) {
      division.deposedBy(follower.getId());
    }
    return stepsDown;
  }

  @Override
  public void restart(LogAppender appender) {
    delegate.restart(appender);
  }

  @Override
  public void checkHealth(FollowerInfo follower) {
    delegate.checkHealth(follower);
  }

  @Override
  public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
    delegate.onFollowerCommitIndex(follower, commitIndex);
  }

  @Override
  public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
    delegate.onFollowerSuccessAppendEntries(follower);
  }

  @Override
  public boolean isFollowerBootstrapping(FollowerInfo follower) {
    return delegate.isFollowerBootstrapping(follower);
  }
}
