package io.meshspan.examples.notes;

import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.instrumentation.ratis.TracedWrites;
import io.meshspan.sdk.MeshspanSdk;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.statemachine.StateMachine;

/** Traces with Meshspan's library. */
final class LibraryTracing extends Tracing {
  private LibraryTracing() {}

  /** Starts the SDK too, if the class path has one. Under the agent it has none. */
  static Tracing start() {
    if (LibraryTracing.class.getResource("/io/meshspan/sdk/MeshspanSdk.class") != null) {
      MeshspanSdk.start();
    }
    return new LibraryTracing();
  }

  @Override
  StateMachine prepare(
      String id, RaftProperties properties, Parameters parameters, StateMachine machine) {
    RatisTracing tracing = RatisTracing.of(Meshspan.global(), id);
    tracing.configure(properties, parameters);
    return tracing.traced(machine);
  }

  @Override
  RaftClientReply send(RaftClient client, Message message) throws IOException {
    return TracedWrites.of(Meshspan.global(), client).send(message);
  }

  @Override
  CompletableFuture<RaftClientReply> sendAsync(RaftClient client, Message message) {
    return TracedWrites.of(Meshspan.global(), client).sendAsync(message);
  }
}
