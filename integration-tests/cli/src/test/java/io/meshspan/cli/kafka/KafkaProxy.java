package io.meshspan.cli.kafka;

import io.meshspan.fixture.Ports;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Stands before one broker, advertises its own port, and lets a test change each answer. */
final class KafkaProxy implements AutoCloseable {
  /** Changes an answer in place. */
  interface Behavior {
    Outcome apply(RequestHeader header, ApiMessage request, ApiMessage answer);
  }

  enum Outcome {
    ANSWER,
    STALL,
    HANG_UP
  }

  final Queue<ApiMessage> requests = new ConcurrentLinkedQueue<>();
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int brokerPort;
  private final Behavior behavior;

  KafkaProxy(int brokerPort, Behavior behavior) throws IOException {
    this.brokerPort = brokerPort;
    this.behavior = behavior;
    acceptNext();
  }

  /** A behavior that changes the answers of one type. */
  static <T> Behavior changing(Class<T> type, Consumer<T> change) {
    return (header, request, answer) -> {
      if (type.isInstance(answer)) {
        change.accept(type.cast(answer));
      }
      return Outcome.ANSWER;
    };
  }

  static Behavior all(Behavior... behaviors) {
    return (header, request, answer) ->
        Stream.of(behaviors)
            .map(each -> each.apply(header, request, answer))
            .reduce(Outcome.ANSWER, (one, other) -> one == Outcome.ANSWER ? other : one);
  }

  String address() {
    return Ports.HOST + ":" + server.getLocalPort();
  }

  private void acceptNext() {
    Thread thread = new Thread(this::serve, "kafka-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void serve() {
    try (Socket client = server.accept();
        Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
      acceptNext();
      Outcome outcome = Outcome.ANSWER;
      while (outcome != Outcome.HANG_UP) {
        outcome = exchange(client, broker);
      }
    } catch (IOException e) {
      // One side has closed the connection.
    }
  }

  private Outcome exchange(Socket client, Socket broker) throws IOException {
    ByteBuffer frame = read(client);
    write(broker, frame.duplicate());
    RequestHeader header = RequestHeader.parse(frame);
    ApiMessage request =
        AbstractRequest.parseRequest(
                header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame))
            .request
            .data();
    requests.add(request);
    ApiMessage answer = AbstractResponse.parseResponse(read(broker), header).data();
    advertiseOwnPort(answer);
    Outcome outcome = behavior.apply(header, request, answer);
    if (outcome == Outcome.ANSWER) {
      // By KIP-511, the refusal of an ApiVersions request has version 0.
      boolean isRefusal =
          answer instanceof ApiVersionsResponseData versions && versions.errorCode() != 0;
      var reply = header.toResponseHeader();
      write(
          client,
          RequestUtils.serialize(
              reply.data(), reply.headerVersion(), answer, isRefusal ? 0 : header.apiVersion()));
    }
    return outcome;
  }

  private void advertiseOwnPort(ApiMessage answer) {
    int port = server.getLocalPort();
    if (answer instanceof MetadataResponseData metadata) {
      metadata.brokers().forEach(each -> each.setPort(port));
    } else if (answer instanceof DescribeClusterResponseData cluster) {
      cluster.brokers().forEach(each -> each.setPort(port));
    } else if (answer instanceof FindCoordinatorResponseData found) {
      found
          .setPort(found.coordinators().isEmpty() ? port : 0)
          .coordinators()
          .forEach(each -> each.setPort(port));
    }
  }

  private static ByteBuffer read(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    return ByteBuffer.wrap(in.readNBytes(in.readInt()));
  }

  private static void write(Socket socket, ByteBuffer frame) throws IOException {
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array());
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
