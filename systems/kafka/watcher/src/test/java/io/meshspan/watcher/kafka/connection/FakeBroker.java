package io.meshspan.watcher.kafka.connection;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Answers ApiVersions and Metadata requests on a loopback port. Until it serves, it is frozen. */
final class FakeBroker implements AutoCloseable {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final ServerSocket server = new ServerSocket(0, 50, HOST);
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile List<FakeBroker> advertised = List.of(this);

  FakeBroker() throws IOException {}

  int port() {
    return server.getLocalPort();
  }

  String address() {
    return HOST.getHostAddress() + ":" + port();
  }

  void advertise(FakeBroker... brokers) {
    advertised = List.of(brokers);
  }

  FakeBroker serve() {
    new Thread(this::accept).start();
    return this;
  }

  private void accept() {
    try (Socket socket = server.accept()) {
      sockets.add(socket);
      serve();
      var in = new DataInputStream(socket.getInputStream());
      var out = new DataOutputStream(socket.getOutputStream());
      while (!server.isClosed()) {
        var request = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        var header = request.toResponseHeader();
        ByteBuffer answer =
            RequestUtils.serialize(
                header.data(), header.headerVersion(), answer(request), request.apiVersion());
        byte[] bytes = new byte[4 + answer.remaining()];
        ByteBuffer.wrap(bytes).putInt(answer.remaining()).put(answer);
        out.write(bytes);
      }
    } catch (IOException e) {
      // One side has closed the connection.
    }
  }

  private ApiMessage answer(RequestHeader request) {
    if (request.apiKey() == ApiKeys.API_VERSIONS) {
      var versions = new ApiVersionsResponseData();
      for (ApiKeys key : List.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA)) {
        versions
            .apiKeys()
            .add(
                new ApiVersionsResponseData.ApiVersion()
                    .setApiKey(key.id)
                    .setMaxVersion(key.latestVersion()));
      }
      return versions;
    }
    var metadata = new MetadataResponseData().setClusterId("fake");
    for (FakeBroker each : advertised) {
      metadata
          .brokers()
          .add(
              new MetadataResponseData.MetadataResponseBroker()
                  .setNodeId(metadata.brokers().size())
                  .setHost(HOST.getHostAddress())
                  .setPort(each.port()));
    }
    return metadata;
  }

  void kill() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    kill();
  }
}
