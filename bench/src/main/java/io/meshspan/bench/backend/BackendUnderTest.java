package io.meshspan.bench.backend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A backend that can be put under load. */
interface BackendUnderTest {
  String name();

  /** Configures the backend with free ports and this directory for its data. */
  Launch launch(Path data) throws IOException;

  /** Whether a file is a write-ahead file or another copy that the backend deletes later. */
  boolean isTemporary(Path data, Path file);

  /** Stops the backend, with all its spans in the files that it keeps. */
  void flushAndStop(Launch launch, BackendProcess process, Path data)
      throws IOException, InterruptedException;

  /**
   * A configured backend.
   *
   * @param otlp the URL for each protocol of OTLP that it receives
   * @param url where its HTTP API is
   * @param readyUrl a URL that returns 200 when the backend takes and shows spans
   */
  record Launch(
      ProcessBuilder process,
      Map<Protocol, String> otlp,
      String url,
      String readyUrl,
      SpanCounter received,
      List<BenchQuery> queries) {}

  /** The transports of OTLP. */
  enum Protocol {
    GRPC,
    HTTP
  }

  static Map<Protocol, String> otlp(int grpcPort, int httpPort) {
    return Map.of(
        Protocol.GRPC,
        "http://127.0.0.1:" + grpcPort,
        Protocol.HTTP,
        "http://127.0.0.1:" + httpPort);
  }

  static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }
}
