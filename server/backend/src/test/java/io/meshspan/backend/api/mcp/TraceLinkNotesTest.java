package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.page.TraceLink;
import java.net.URI;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;

final class TraceLinkNotesTest {
  private static final String OTHER = "https://other.example/trace/";

  private static String call(Backend backend, String tool, String arguments) {
    String call =
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':{%s}}}"
            .formatted(tool, arguments);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + backend.queryPort() + "/mcp"))
            .POST(HttpRequest.BodyPublishers.ofString(call.replace('\'', '"')))
            .build();
    return Client.parse(new Client(backend).send(request).body())
        .at("/result/content/0/text")
        .asText();
  }

  @Test
  void toolsSayWhereElseATraceIs() {
    try (Backend backend =
        Backend.start(
            BackendConfig.onFreePorts().withTraceLink(new TraceLink(OTHER + "{traceId}")))) {
      new Client(backend)
          .post(
              SentSpans.of("shop", SentSpans.span(1, "pay")).toByteArray(),
              "Content-Type",
              "application/x-protobuf");

      assertThat(call(backend, "trace_topology", "'trace_id':'" + SentSpans.TRACE + "'"))
          .contains("pay on shop", OTHER + SentSpans.TRACE);
      assertThat(
              call(backend, "compare_traces", "'first':'" + SentSpans.TRACE + "','second':'dead'"))
          .contains("There is no trace", OTHER + "0".repeat(28) + "dead");
      assertThat(call(backend, "findings", "")).contains(OTHER + "{traceId}");
      assertThat(call(backend, "nodes", "")).doesNotContain(OTHER);
    }
  }
}
