package io.meshspan.instrumentation.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcFactory;
import org.junit.jupiter.api.Test;

final class ConfigurationTest {
  private final RatisTracing tracing = RatisTracing.of(Meshspan.of(OpenTelemetry.noop()), "n1");
  private final RaftProperties properties = new RaftProperties();

  @Test
  void aTransportOfTheApplicationIsLeftAlone() {
    properties.set(RaftConfigKeys.Rpc.TYPE_KEY, "org.example.SharedMemoryRpc");

    tracing.configure(properties, new Parameters());

    assertThat(properties.get(RaftConfigKeys.Rpc.TYPE_KEY))
        .isEqualTo("org.example.SharedMemoryRpc");
  }

  @Test
  void nettyStaysNettyWhenPropertiesAreConfiguredTwice() {
    properties.set(RaftConfigKeys.Rpc.TYPE_KEY, "netty");

    tracing.configure(properties, new Parameters());
    tracing.configure(properties, new Parameters());

    assertThat(properties.get(RaftConfigKeys.Rpc.TYPE_KEY)).isEqualTo(TracedNetty.class.getName());
  }

  @Test
  void aClientWithTheServersPropertiesGetsThePlainTransport() {
    tracing.configure(properties, new Parameters());

    RpcFactory factory = RaftConfigKeys.Rpc.type(properties, line -> {}).newFactory(null);

    assertThat(factory).isExactlyInstanceOf(GrpcFactory.class);
  }
}
