package io.meshspan.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.Meshspan;
import io.meshspan.api.annotation.SpanAttribute;
import io.meshspan.api.annotation.Traced;
import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.instrumentation.ratis.TracedWrites;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Stores orders in a Raft log. Each replica has its own, to keep the example small. */
@Component
@Profile("!prices")
class OrderLog {
  private final RaftServer server;
  private final RaftClient client;
  private final TracedWrites writes; // null without the starter

  /**
   * Starts the server.
   *
   * @param meshspan present with the starter; the Java agent's extension traces Ratis without it
   */
  OrderLog(
      ObjectProvider<Meshspan> meshspan,
      @Value("${shop.raft.id}") String id,
      @Value("${shop.raft.port}") int port,
      @Value("${shop.raft.directory}") Path directory)
      throws IOException {
    RaftPeer self = RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
    RaftGroupId groupId = RaftGroupId.valueOf(UUID.nameUUIDFromBytes(id.getBytes(UTF_8)));
    RaftGroup group = RaftGroup.valueOf(groupId, self);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, port);
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    Parameters parameters = new Parameters();
    StateMachine orders = new BaseStateMachine();
    Meshspan spans = meshspan.getIfAvailable();
    if (spans != null) {
      RatisTracing tracing = RatisTracing.of(spans, id);
      tracing.configure(properties, parameters);
      orders = tracing.traced(orders);
    }
    server =
        RaftServer.newBuilder()
            .setServerId(self.getId())
            .setGroup(group)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(orders)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    client =
        RaftClient.newBuilder()
            .setProperties(new RaftProperties())
            .setRaftGroup(group)
            .setRetryPolicy(
                RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                    100, TimeDuration.valueOf(100, TimeUnit.MILLISECONDS)))
            .build();
    writes = spans == null ? null : TracedWrites.of(spans, client);
  }

  /** Returns the entry's index once it is committed. */
  @Traced("ledger.transaction_commit")
  long append(
      @SpanAttribute("ledger.transaction.id") String id,
      @SpanAttribute("ledger.transaction.type") String type,
      String content)
      throws IOException {
    Message message = Message.valueOf(String.join(" ", type, id, content));
    RaftClientReply reply = writes == null ? client.io().send(message) : writes.send(message);
    if (!reply.isSuccess()) {
      throw new IOException("The log rejected the order", reply.getException());
    }
    return reply.getLogIndex();
  }

  @PreDestroy
  void close() throws IOException {
    client.close();
    server.close();
  }
}
