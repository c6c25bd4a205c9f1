package io.meshspan.examples.notes;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.statemachine.StateMachine;

/** The places where the library is called. This class calls only Ratis. */
class Tracing {
  StateMachine prepare(
      String id, RaftProperties properties, Parameters parameters, StateMachine machine) {
    return machine;
  }

  RaftClientReply send(RaftClient client, Message message) throws IOException {
    return client.io().send(message);
  }

  CompletableFuture<RaftClientReply> sendAsync(RaftClient client, Message message) {
    return client.async().send(message);
  }
}
