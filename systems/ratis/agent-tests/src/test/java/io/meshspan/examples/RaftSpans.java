package io.meshspan.examples;

import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.instrumentation.ratis.TracedWrites;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.nio.file.Files;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

public final class RaftSpans {
  public static void main(String[] arguments) throws Exception {
    int port = Integer.getInteger("port", 6001);
    RaftPeer self = RaftPeer.newBuilder().setId("n1").setAddress("127.0.0.1:" + port).build();
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), self);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, port);
    RaftServerConfigKeys.setStorageDir(
        properties, List.of(Files.createTempDirectory("raft").toFile()));

    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      // Each server: elections and replication by configure, commits by traced.
      RatisTracing tracing = RatisTracing.of(sdk.meshspan(), "n1");
      Parameters parameters = new Parameters();
      tracing.configure(properties, parameters);
      try (RaftServer server =
              RaftServer.newBuilder()
                  .setServerId(self.getId())
                  .setGroup(group)
                  .setProperties(properties)
                  .setParameters(parameters)
                  .setStateMachine(tracing.traced(new BaseStateMachine()))
                  .build();
          RaftClient client =
              RaftClient.newBuilder().setProperties(properties).setRaftGroup(group).build()) {
        server.start();

        // Each client: writes within the span of a request.
        TracedWrites writes = TracedWrites.of(sdk.meshspan(), client);
        Span request = sdk.openTelemetry().getTracer("bank").spanBuilder("pay").startSpan();
        Context.current().with(request).wrap(() -> writes.send(Message.valueOf("7 EUR"))).call();
        request.end();
      }
    }
  }
}
