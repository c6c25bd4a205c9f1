package io.meshspan.examples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.api.annotation.SpanAttribute;
import io.meshspan.api.annotation.Traced;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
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
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * A service that estimates prices and writes each into a Raft log. Arguments: the log's port and
 * directory. Prints the service's port, and ends at the end of input.
 */
public final class PriceList {
  private final RaftClient log;

  private PriceList(RaftClient log) {
    this.log = log;
  }

  public static void main(String[] arguments) {
    try {
      run(arguments);
    } catch (IOException | RuntimeException e) { // Ratis's threads are not daemons
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void run(String[] arguments) throws IOException {
    RaftPeer self =
        RaftPeer.newBuilder().setId("prices-1").setAddress("127.0.0.1:" + arguments[0]).build();
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(0, 1)), self);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setPort(properties, Integer.parseInt(arguments[0]));
    RaftServerConfigKeys.setStorageDir(properties, List.of(Path.of(arguments[1]).toFile()));
    try (RaftServer server =
            RaftServer.newBuilder()
                .setServerId(self.getId())
                .setGroup(group)
                .setProperties(properties)
                .setStateMachine(new BaseStateMachine())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        RaftClient client =
            RaftClient.newBuilder()
                .setProperties(new RaftProperties())
                .setRaftGroup(group)
                .setRetryPolicy(
                    RetryPolicies.retryForeverWithSleep(
                        TimeDuration.valueOf(50, TimeUnit.MILLISECONDS)))
                .build()) {
      server.start();
      PriceList prices = new PriceList(client);
      HttpServer http =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      http.createContext("/prices", prices::answer);
      http.start();
      System.out.println("port " + http.getAddress().getPort());
      while (System.in.read() >= 0) {
        // Wait for the end of input.
      }
      http.stop(0);
    }
  }

  private void answer(HttpExchange request) throws IOException {
    byte[] price = estimate("linear").getBytes(StandardCharsets.UTF_8);
    RaftClientReply reply = log.io().send(Message.valueOf("price"));
    request.sendResponseHeaders(reply.isSuccess() ? 200 : 503, price.length);
    request.getResponseBody().write(price);
    request.close();
  }

  @Traced("ml.inference")
  private String estimate(@SpanAttribute("ml.model.name") String model) {
    return model.length() + " EUR";
  }
}
