package io.meshspan.cli.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.cli.remote.QueryOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(60)
final class FindingWatchTest {
  /** As a proxy shows a backend that stops, restarts and is then cut off without a word. */
  @Test
  void resumesAfterACutAnErrorAndAMuteConnectionWithoutRepeating() throws Exception {
    List<String> responses =
        List.of(
            "id: a\ndata: {\"id\":1}\n\nid: b\ndata: {\"id\"",
            "",
            "id: c\ndata: {\"id\":1}\n\n:\n\nid: d\n\n",
            "id: e\ndata: {\"id\":1,\"until\":\"now\"}\n\n");
    List<String> resumedAt = new CopyOnWriteArrayList<>();
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/api/meshspan/findings/stream",
        exchange -> {
          int number = resumedAt.size();
          resumedAt.add("" + exchange.getRequestHeaders().getFirst("Last-Event-ID"));
          exchange.sendResponseHeaders(number == 1 ? 502 : 200, 0);
          exchange.getResponseBody().write(responses.get(number).getBytes(UTF_8));
          exchange.getResponseBody().flush();
          if (number != 2) {
            exchange.close();
          }
        });
    proxy.start();
    CommandLine options = new CommandLine(QueryOptions.class);
    options.parseArgs("--endpoint=http://127.0.0.1:" + proxy.getAddress().getPort());
    DiagnosisClient client = new DiagnosisClient(options.<QueryOptions>getCommand().connect());
    List<String> printed = new ArrayList<>();
    List<String> notices = new ArrayList<>();
    try {
      new FindingWatch(client, Optional.empty(), Duration.ofSeconds(1), Duration.ZERO)
          .run(each -> printed.add(each.toString()) && !each.has("until"), notices::add);
    } finally {
      proxy.stop(0);
    }

    assertThat(printed).containsExactly("{\"id\":1}", "{\"id\":1,\"until\":\"now\"}");
    assertThat(resumedAt).containsExactly("null", "a", "a", "d");
    assertThat(notices).contains("connected again").anyMatch(each -> each.contains("status 502"));
  }
}
