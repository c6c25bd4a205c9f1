package io.meshspan.instrumentation.ratis;

import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.ratis.client.ClientFactory;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Creates the components of one of Ratis's transports, and observes their calls. */
class TracedFactory implements ServerFactory, ClientFactory {
  private static final String TRACING = "meshspan.ratis.tracing";

  private final RpcFactory transport;
  private final RatisTracing tracing;

  TracedFactory(RpcFactory transport, RatisTracing tracing) {
    this.transport = transport;
    this.tracing = tracing;
  }

  static void put(Parameters parameters, RatisTracing tracing) {
    parameters.put(TRACING, tracing, RatisTracing.class);
  }

  /** Empty if the parameters are not those of a traced server. */
  static Optional<RatisTracing> tracingIn(Parameters parameters) {
    return Optional.ofNullable(parameters).map(each -> each.get(TRACING, RatisTracing.class));
  }

  @Override
  public final RpcType getRpcType() {
    return transport.getRpcType();
  }

  @Override
  public final RaftClientRpc newRaftClientRpc(ClientId clientId, RaftProperties properties) {
    return ClientFactory.cast(transport).newRaftClientRpc(clientId, properties);
  }

  @Override
  public final RaftServerRpc newRaftServerRpc(RaftServer server) {
    tracing.transportCreated();
    RaftServerRpc rpc =
        ServerFactory.cast(transport)
            .newRaftServerRpc(
                ObservingProxy.create(RaftServer.class, server, each -> received(server, each)));
    return canObserve(rpc)
        ? ObservingProxy.create(RaftServerRpc.class, rpc, each -> sent(server, each))
        : rpc;
  }

  @Override
  public final LogAppender newLogAppender(
      RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    DivisionTracing traced = tracing.division(division);
    if (traced == null) {
      return newAppender(division, leader, follower);
    }
    // Ratis creates appenders when a server becomes the leader.
    traced.markEndOfReplay();
    traced.endElectionIfDecided();
    return newAppender(division, new TracedLeaderState(leader, traced), follower);
  }

  /** Whether the transport's appenders work with a proxy of this RPC. */
  boolean canObserve(RaftServerRpc rpc) {
    return true;
  }

  LogAppender newAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    return ServerFactory.cast(transport).newLogAppender(division, leader, follower);
  }

  private BiConsumer<Object, Throwable> received(RaftServer server, Object message) {
    if (message instanceof AppendEntriesRequestProto request && request.getEntriesCount() > 0) {
      DivisionTracing division = tracing.division(server, request.getServerRequest());
      return division == null ? null : division.receiving(request);
    }
    return null;
  }

  private BiConsumer<Object, Throwable> sent(RaftServer server, Object message) {
    if (message instanceof RequestVoteRequestProto request) {
      DivisionTracing division = tracing.division(server, request.getServerRequest());
      return division == null ? null : division.requestingVote(request);
    }
    return null;
  }
}
