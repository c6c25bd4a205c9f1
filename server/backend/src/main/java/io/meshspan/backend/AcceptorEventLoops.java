package io.meshspan.backend;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The event loop that accepts connections. It shuts down without Netty's default quiet period of
 * two seconds, so that Ctrl-C takes effect at once: the server has stopped accepting by then.
 */
final class AcceptorEventLoops extends MultiThreadIoEventLoopGroup {
  AcceptorEventLoops(String threadName) {
    super(1, new DefaultThreadFactory(threadName, true), NioIoHandler.newFactory());
  }

  @Override
  public Future<?> shutdownGracefully() {
    return shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
