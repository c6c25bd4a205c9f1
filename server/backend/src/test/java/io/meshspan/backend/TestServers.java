package io.meshspan.backend;

import com.linecorp.armeria.common.FlagsProvider;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Armeria servers that close at once. */
public final class TestServers {
  private TestServers() {}

  /** A server on a free port of loopback. */
  public static ServerBuilder builder() {
    return Server.builder()
        .http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .bossGroupFactory(AcceptorEventLoops::new);
  }

  /** Armeria loads this as a service. By default it drains each HTTP/2 connection for a second. */
  public static final class NoConnectionDrain implements FlagsProvider {
    @Override
    public int priority() {
      return 0;
    }

    @Override
    public Long defaultServerConnectionDrainDurationMicros() {
      return 0L;
    }
  }
}
