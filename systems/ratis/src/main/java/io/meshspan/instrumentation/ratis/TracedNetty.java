package io.meshspan.instrumentation.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;

/**
 * Ratis's Netty with tracing, set by {@link RatisTracing#configure}. Public, since Ratis
 * instantiates it by class name. The tracing is in the parameters; without it, such as in a client
 * with the server's properties, this is plain Netty.
 */
public final class TracedNetty implements RpcType {
  /** For Ratis. */
  public TracedNetty() {}

  @Override
  public String name() {
    return TracedNetty.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    RpcFactory plain = SupportedRpcType.NETTY.newFactory(parameters);
    return TracedFactory.tracingIn(parameters)
        .<RpcFactory>map(tracing -> new TracedFactory(plain, tracing))
        .orElse(plain);
  }
}
