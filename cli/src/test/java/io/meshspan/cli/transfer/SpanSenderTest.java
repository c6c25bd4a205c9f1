package io.meshspan.cli.transfer;

import static io.meshspan.cli.transfer.ScriptedServer.disconnect;
import static io.meshspan.cli.transfer.ScriptedServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.SpanFileReader;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.remote.RemoteOptions;
import io.meshspan.proto.rpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** An import outlasts a backend that is away for a while. */
final class SpanSenderTest {
  private static final String SPAN =
      "{'resourceSpans':[{'scopeSpans':[{'spans':[{'traceId':'%032x','spanId':'%016x','name':'a','startTimeUnixNano':'1','endTimeUnixNano':'2'}]}]}]}"
          .formatted(1, 1)
          .replace('\'', '"');
  private static final HttpHandler ACCEPT = respond(200, new byte[0]);
  private static final HttpHandler LATER =
      respond(503, Status.newBuilder().setMessage("ClickHouse is away").build().toByteArray());

  private final List<String> notices = new ArrayList<>();

  /** Returns the number of accepted spans, each of which is a request. */
  private long send(ScriptedServer server, int spans) throws IOException {
    RemoteOptions options =
        (RemoteOptions) new CommandLine(new ImportCommand()).getMixins().get("remoteOptions");
    FileReport report = new FileReport();
    SpanSender sender =
        new SpanSender(
            options.connect(URI.create(server.url())),
            report,
            new RetryPolicy(4, Duration.ZERO, notices::add));
    SpanFileReader.forImport()
        .read(
            new ByteArrayInputStream(SPAN.repeat(spans).getBytes(UTF_8)),
            span -> {
              sender.add(span);
              sender.flush();
            },
            report);
    return sender.accepted();
  }

  @Test
  void aBatchIsRepeatedUntilItIsAcceptedAndTheReasonIsSaidOnce() throws IOException {
    HttpHandler proxy = respond(502, "<html>Bad Gateway</html>".getBytes(UTF_8));
    try (ScriptedServer server = new ScriptedServer(ACCEPT, LATER, disconnect(), proxy, ACCEPT)) {
      assertThat(send(server, 2)).isEqualTo(2);
      assertThat(server.requests()).isEqualTo(5);
      assertThat(notices)
          .containsExactly(server.url() + " cannot take spans now (ClickHouse is away); retrying");
    }
  }

  @Test
  void theLastAttemptSaysHowManySpansWereImported() throws IOException {
    try (ScriptedServer server = new ScriptedServer(ACCEPT, ACCEPT, LATER)) {
      assertThatThrownBy(() -> send(server, 3))
          .isInstanceOf(UserErrorException.class)
          .hasMessageContainingAll("ClickHouse is away", "4 attempts", "2 spans imported");
    }
  }

  @Test
  void anAddressThatNeverAnsweredFailsAtOnce() throws IOException {
    try (ScriptedServer server = new ScriptedServer(disconnect())) {
      assertThatThrownBy(() -> send(server, 1)).hasMessageContaining("--endpoint");
      assertThat(notices).isEmpty();
    }
  }
}
