package io.meshspan.instrumentation.ratis;

import java.lang.reflect.Proxy;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The factory for gRPC. Its appenders cast the server's RPC, which fails for a proxy. */
final class TracedGrpcFactory extends TracedFactory {
  TracedGrpcFactory(RpcFactory transport, RatisTracing tracing) {
    super(transport, tracing);
  }

  /** False in Ratis 3.1, where the RPC's class has a different name than {@link Appender} uses. */
  @Override
  boolean canObserve(RaftServerRpc rpc) {
    return rpc.getClass().getSimpleName().equals("GrpcServicesImpl");
  }

  @Override
  LogAppender newAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    return Proxy.isProxyClass(division.getRaftServer().getServerRpc().getClass())
        ? new Appender(division, leader, follower)
        : super.newAppender(division, leader, follower);
  }

  /** Ratis's appender, which uses the RPC behind the proxy. */
  private static final class Appender extends GrpcLogAppender {
    Appender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
      super(division, leader, follower);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
      return (GrpcServicesImpl) ObservingProxy.targetOf(getServer().getRaftServer().getServerRpc());
    }
  }
}
