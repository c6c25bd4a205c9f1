package io.meshspan.instrumentation.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;

/**
 * Ratis's gRPC transport with tracing, set by {@link RatisTracing#configure}. Public, since Ratis
 * instantiates it by class name. It traces only if the parameters are those of a traced server.
 * Otherwise, as in a client that uses the server's properties, it is plain gRPC.
 */
public final class TracedGrpc implements RpcType {
  /** Called by Ratis through reflection. */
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
