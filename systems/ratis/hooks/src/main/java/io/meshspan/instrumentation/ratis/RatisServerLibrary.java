package io.meshspan.instrumentation.ratis;

import static io.meshspan.instrumentation.common.hooks.Hook.optional;
import static io.meshspan.instrumentation.common.hooks.Hook.required;

import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.ratis.ServerAdvice.Apply;
import io.meshspan.instrumentation.ratis.ServerAdvice.BecomeLeader;
import io.meshspan.instrumentation.ratis.ServerAdvice.Close;
import io.meshspan.instrumentation.ratis.ServerAdvice.CompareTerm;
import io.meshspan.instrumentation.ratis.ServerAdvice.Flush;
import io.meshspan.instrumentation.ratis.ServerAdvice.LearnLeader;
import io.meshspan.instrumentation.ratis.ServerAdvice.ReceiveEntries;
import io.meshspan.instrumentation.ratis.ServerAdvice.ReceiveResponse;
import io.meshspan.instrumentation.ratis.ServerAdvice.RequestVote;
import io.meshspan.instrumentation.ratis.ServerAdvice.SendEntries;
import io.meshspan.instrumentation.ratis.ServerAdvice.Start;
import io.meshspan.instrumentation.ratis.ServerAdvice.Submit;
import java.util.List;

/** Traces the status, elections, replication and commits of Ratis servers. */
public final class RatisServerLibrary extends RatisLibrary {
  private static final String RATIS = "org.apache.ratis.";
  private static final String SERVER = RATIS + "server.impl.RaftServerProxy";
  private static final String DIVISION = RATIS + "server.impl.RaftServerImpl";
  private static final String LEADER = RATIS + "server.impl.LeaderStateImpl";
  private static final String LOG = RATIS + "server.raftlog.segmented.SegmentedRaftLogWorker";
  private static final String VOTE = "requestVote(RequestVoteRequestProto)";
  private static final String SUBMIT = "submitClientRequestAsync(RaftClientRequest)";

  /** For the agents, which call it by reflection. */
  public RatisServerLibrary() {
    super("server", DIVISION, "RatisServerHooks");
  }

  @Override
  public List<Hook> hooks() {
    return List.of(
        required(DIVISION, "start()", Start.class),
        required(DIVISION, "close()", Close.class),
        required(DIVISION, "onGroupLeaderElected()", LearnLeader.class),
        // Elections. An application has the jar of only one transport, and 3.2 renamed gRPC's
        // class.
        optional(RATIS + "grpc.server.GrpcService", VOTE, RequestVote.class),
        optional(RATIS + "grpc.server.GrpcServicesImpl", VOTE, RequestVote.class),
        optional(RATIS + "netty.server.NettyRpcService", VOTE, RequestVote.class),
        required(DIVISION, "changeToLeader()", BecomeLeader.class),
        // Replication
        required(
            LEADER,
            "newAppendEntriesRequestProto(FollowerInfo,List,TermIndex,long)",
            SendEntries.class,
            "server"),
        required(
            LEADER,
            "onAppendEntriesReply(LogAppender,AppendEntriesReplyProto)",
            ReceiveResponse.class,
            "server"),
        required(LEADER, "onFollowerTerm(FollowerInfo,long)", CompareTerm.class, "server"),
        required(SERVER, "appendEntries(AppendEntriesRequestProto)", ReceiveEntries.class),
        required(SERVER, "appendEntriesAsync(AppendEntriesRequestProto)", ReceiveEntries.class),
        // Commits
        required(DIVISION, "applyLogToStateMachine(LogEntryProto)", Apply.class),
        required(LOG, "shouldFlush()", Flush.class, "server", "lastWrittenIndex"),
        // Writes. In 3.1.0, the asynchronous method is the interface's.
        required(SERVER, "submitClientRequest(RaftClientRequest)", Submit.class),
        optional(SERVER, SUBMIT, Submit.class),
        optional(RATIS + "protocol.RaftClientAsynchronousProtocol", SUBMIT, Submit.class));
  }
}
