package io.meshspan.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.remote.QueryOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Messages have ' for ". A socket that the test answers stands for a slow backend. */
@Timeout(60)
final class McpRelayTest {
  private static final String META =
      "'_meta':{'io.modelcontextprotocol/protocolVersion':'2026-07-28','io.modelcontextprotocol/clientCapabilities':{}}";

  private final List<String> responses = new CopyOnWriteArrayList<>();

  private McpRelay relayTo(int port) {
    CommandLine command = new CommandLine(new McpCommand());
    command.parseArgs("--endpoint", "http://127.0.0.1:" + port);
    QueryOptions options = (QueryOptions) command.getMixins().get("query");
    return new McpRelay(
        new McpHttpClient(options.connect()), line -> responses.add(line.replace('"', '\'')));
  }

  private static String request(int id, String method, String params) {
    return ("{'jsonrpc':'2.0','id':" + id + ",'method':'" + method + "','params':{" + params + "}}")
        .replace('\'', '"');
  }

  private static String cancel(int id) {
    return ("{'jsonrpc':'2.0','method':'notifications/cancelled','params':{'requestId':"
            + id
            + "}}")
        .replace('\'', '"');
  }

  private static ServerSocket listen() throws IOException {
    ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    server.setSoTimeout(30_000);
    return server;
  }

  /** Accepts a request and reads it to the end of its {@code params}. */
  private static Socket accept(ServerSocket server, String expected) throws IOException {
    Socket socket = server.accept();
    socket.setSoTimeout(30_000);
    StringBuilder request = new StringBuilder();
    while (request.indexOf("}}") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).isNotNegative();
      request.append((char) next);
    }
    assertThat(request).contains(expected);
    return socket;
  }

  private static void respond(Socket socket, int id) throws IOException {
    String response =
        "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{'jsonrpc':'2.0','id':" + id + ",'result':{}}";
    try (socket) {
      socket.getOutputStream().write(response.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void slowCallsDelayNoOtherMessageAndOnlySomeRunAtOnce() throws IOException {
    try (ServerSocket server = listen();
        McpRelay relay = relayTo(server.getLocalPort())) {
      List<Socket> running = new ArrayList<>();
      for (int id = 0; id < McpRelay.MAX_RUNNING_CALLS; id++) {
        relay.accept(request(id, "tools/call", ""));
        running.add(accept(server, "tools/call"));
      }
      relay.accept(request(20, "tools/call", ""));
      relay.accept(request(21, "ping", ""));
      assertThat(responses).containsExactly("{'jsonrpc':'2.0','id':21,'result':{}}");

      relay.accept(request(22, "tools/list", ""));
      respond(accept(server, "tools/list"), 22);
      await().until(() -> responses.size() == 2);
      respond(running.remove(3), 3);
      respond(accept(server, "\"id\":20"), 20);
      await().until(() -> responses.size() == 4);
      for (Socket each : running) {
        each.close();
      }
    }
    assertThat(responses)
        .filteredOn(line -> line.contains("-32603"))
        .hasSize(McpRelay.MAX_RUNNING_CALLS - 1);
  }

  @Test
  void aCancelledCallIsClosedAndGetsNoResponse() throws IOException {
    try (ServerSocket server = listen();
        McpRelay relay = relayTo(server.getLocalPort())) {
      relay.accept(request(1, "tools/call", ""));
      try (Socket call = accept(server, "tools/call")) {
        relay.accept(cancel(1));

        assertThat(call.getInputStream().read()).isEqualTo(-1);
      }
      accept(server, "notifications/cancelled").close();
    }
    assertThat(responses).isEmpty();
  }

  @Test
  void requestsOfEveryRevisionGetTheBackendsResultOrError() {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        McpRelay relay = relayTo(backend.queryPort())) {
      relay.accept(request(1, "server/discover", META));
      relay.accept(request(2, "tools/call", "'name':'traceql_help'," + META));
      relay.accept(request(3, "tools/call", "'name':'größe'," + META));
      relay.accept(request(4, "tools/list", META.replace("2026-07-28", "bald\\n")));
      relay.accept(request(5, "ping", META));
      relay.accept("[" + request(6, "ping", "") + "," + cancel(9) + "]");
      relay.accept("7");
    }

    assertThat(responses)
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("'id':1", "'supportedVersions':['2026-07-28'"),
            line -> assertThat(line).contains("'id':2", "TraceQL selects", "'resultType'"),
            line -> assertThat(line).contains("'id':3", "-32602", "größe"),
            line -> assertThat(line).contains("'id':4", "-32022", "'supported'"),
            line -> assertThat(line).contains("'id':5", "-32601"),
            line -> assertThat(line).isEqualTo("[{'jsonrpc':'2.0','id':6,'result':{}}]"),
            line -> assertThat(line).contains("'id':null", "-32600"));
  }
}
