package io.meshspan.instrumentation.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;

/**
 * Ratis's gRPC with tracing, set by {@link RatisTracing#configure}. Public, since Ratis
 * instantiates it by class name. The tracing is in the parameters; without it, such as in a client
 * with the server's properties, this is plain gRPC.
 */
public final class TracedGrpc implements RpcType {
  /** For Ratis. */
  public TracedGrpc() {}

  @Override
  public String name() {
    return TracedGrpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    RpcFactory plain = SupportedRpcType.GRPC.newFactory(parameters);
    return TracedFactory.tracingIn(parameters)
        .<RpcFactory>map(tracing -> new TracedGrpcFactory(plain, tracing))
        .orElse(plain);
  }
}
