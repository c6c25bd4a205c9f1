package io.meshspan.sdk.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.Server;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports with each transport to a name with two addresses, of which the second is healthy. */
@Tag("slow")
final class ReceiverAddressesTest {
  private static final int NO_RESPONSE = 0;

  private final InetAddress first;
  private final InetAddress second;
  private final List<InetAddress> requests = new CopyOnWriteArrayList<>();
  private volatile InetAddress[] answer;
  private final AtomicLong now = new AtomicLong();
  private final List<Server> servers = new ArrayList<>();
  @AutoClose private SpanExporter exporter;

  ReceiverAddressesTest() throws UnknownHostException {
    first = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    second = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    answer = new InetAddress[] {first, second};
  }

  @BeforeEach
  void requireTwoAddresses() {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs Linux, for 127.0.0.2");
  }

  /** Does not wait, since a server takes two seconds to stop its threads. */
  @AfterEach
  void stopServers() {
    for (Server each : servers) {
      var unused = each.stop();
    }
  }

  @ParameterizedTest
  @CsvSource({"socket, 503", "okhttp, 503", "grpc, 503", "socket, 0", "okhttp, 0", "grpc, 0"})
  void afterAFailedRequestTheNextAddressIsUsedAndKept(String transport, int status) {
    start(transport, status);

    assertThat(export()).isEqualTo(ExportResult.Kind.RETRY);
    assertThat(export()).isEqualTo(ExportResult.Kind.ACCEPTED);
    now.addAndGet(Duration.ofMinutes(5).toNanos());
    assertThat(export()).isEqualTo(ExportResult.Kind.ACCEPTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"socket", "okhttp"})
  void rejectedSpansDoNotChangeTheAddress(String transport) {
    start(transport, 400);
    export();
    export();

    assertThat(requests).containsExactly(first, first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"socket", "okhttp", "grpc"})
  void aBusyConnectionFollowsAChangedDnsAnswerWithinMinutes(String transport) {
    start(transport, 200);
    export();
    answer = new InetAddress[] {second};
    export();
    now.addAndGet(Duration.ofMinutes(5).toNanos());
    export();

    assertThat(requests).containsExactly(first, first, second);
  }

  private ExportResult.Kind export() {
    return ExportResult.of(exporter, List.of(), Duration.ofMinutes(1).toNanos(), () -> {}).kind();
  }

  private void start(String transport, int statusOfFirst) {
    int port = serve(first, 0, statusOfFirst);
    var unused = serve(second, port, 200);
    String url = "http://traces.example.com:" + port;
    Duration timeout = Duration.ofSeconds(statusOfFirst == NO_RESPONSE ? 2 : 60);
    OtlpTransportCapture capture =
        new OtlpTransportCapture(
            ComponentLoader.forClassLoader(getClass().getClassLoader()),
            new ReceiverAddresses(host -> answer, now::get));
    var http = OtlpHttpSpanExporter.builder().setEndpoint(url + "/v1/traces").setRetryPolicy(null);
    if (transport.equals("okhttp")) {
      http.setProxy(ProxyOptions.create(ProxySelector.of(null)));
    }
    var grpc = OtlpGrpcSpanExporter.builder().setEndpoint(url).setRetryPolicy(null);
    exporter =
        OtlpExporter.over(
            transport.equals("grpc")
                ? grpc.setTimeout(timeout).setComponentLoader(capture).build()
                : http.setTimeout(timeout).setComponentLoader(capture).build(),
            capture);
  }

  private int serve(InetAddress address, int port, int status) {
    Server server =
        Server.builder()
            .http(new InetSocketAddress(address, port))
            .serviceUnder(
                "/",
                (context, request) -> {
                  requests.add(address);
                  if (status == NO_RESPONSE) {
                    return HttpResponse.streaming();
                  }
                  var headers = ResponseHeaders.builder(status);
                  headers.add("grpc-status", status == 200 ? "0" : "14");
                  return HttpResponse.of(
                      request.aggregate().thenApply(all -> HttpResponse.of(headers.build())));
                })
            .build();
    server.start().join();
    servers.add(server);
    return server.activeLocalPort();
  }
}
