package io.meshspan.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurablePropagatorProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TField;
import org.apache.thrift.protocol.TList;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolUtil;
import org.apache.thrift.protocol.TType;
import org.apache.thrift.transport.TMemoryInputTransport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests environment variables of Jaeger's clients. */
final class JaegerClientSettingsTest {
  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  private static Map<String, String> inForce() {
    return Configuration.ofThisProcess().values().stream()
        .collect(Collectors.toMap(Configuration.Value::setting, Configuration.Value::value));
  }

  @ParameterizedTest
  @CsvSource({
    "const,,         parentbased_always_off,",
    "const, 1,       parentbased_always_on,",
    "const, 1.0,     parentbased_always_on,",
    "const, 0.9,     parentbased_always_off,",
    "probabilistic,, parentbased_traceidratio, 0.001",
    "probabilistic, .25, parentbased_traceidratio, 0.25",
    "probabilistic, 25%, parentbased_traceidratio, 0.001",
    "probabilistic, 25, parentbased_traceidratio, 0.001",
    "ratelimiting, 2.5, meshspan_rate_limited, 2",
    "ratelimiting,,  parentbased_always_off,"
  })
  void samplersKeepTheSameAsJaegersClients(
      String type, String parameter, String sampler, String argument) {
    properties.set("jaeger.sampler.type", type);
    if (parameter != null) {
      properties.set("jaeger.sampler.param", parameter);
    }

    Map<String, String> values = inForce();

    assertThat(values).containsEntry("OTEL_TRACES_SAMPLER", sampler);
    assertThat(values.get("OTEL_TRACES_SAMPLER_ARG")).isEqualTo(argument);
  }

  @Test
  void tagsAreResourceAttributesWithLowerPrecedence() {
    properties.set("otel.resource.attributes", "zone=a");
    properties.set("pod.name", "shop-1");
    properties.set(
        "jaeger.tags", "team = web, zone=b, pod=${POD_NAME}, host=${NO_SUCH_NAME:none}, broken");

    Configuration found = Configuration.ofThisProcess();

    assertThat(found.doubts())
        .anyMatch(remark -> remark.contains("JAEGER_TAGS: \"broken\" is ignored"));
    assertThat(inForce().get("OTEL_RESOURCE_ATTRIBUTES").split(","))
        .containsExactlyInAnyOrder("zone=a", "team=web", "pod=shop-1", "host=none");
  }

  @ParameterizedTest
  @CsvSource({
    "jaeger, opentelemetry-extension-trace-propagators",
    "'w3c,b3', opentelemetry-extension-trace-propagators",
    "'w3c,smoke', must be jaeger"
  })
  void aFormatThatNobodyHereSpeaksIsToldAndW3csHeadersAreSent(String formats, String advice) {
    properties.set("jaeger.propagation", formats);

    assertThat(Configuration.ofThisProcess().doubts())
        .filteredOn(remark -> remark.contains("JAEGER_PROPAGATION") && remark.contains(advice))
        .hasSize(1);
    assertThat(inForce()).containsEntry("OTEL_PROPAGATORS", "tracecontext,baggage");
  }

  /** A propagator like those of OpenTelemetry's extension. */
  public static final class Extension implements ConfigurablePropagatorProvider {
    @Override
    public TextMapPropagator getPropagator(ConfigProperties settings) {
      return W3CTraceContextPropagator.getInstance();
    }

    @Override
    public String getName() {
      return "jaeger";
    }
  }

  @Test
  void aPropagatorOnTheClassPathIsUsed(@TempDir Path jar) throws Exception {
    Path services = Files.createDirectories(jar.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(ConfigurablePropagatorProvider.class.getName()),
        Extension.class.getName());
    ClassLoader own = getClass().getClassLoader();
    try (URLClassLoader with = new URLClassLoader(new URL[] {jar.toUri().toURL()}, own)) {
      assertThat(LegacySettings.isPropagator("jaeger", with)).isTrue();
      assertThat(LegacySettings.isPropagator("b3multi", with)).isFalse();
      assertThat(LegacySettings.isPropagator("jaeger", own)).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, Bearer secret", "true, Basic bWU6w7w="})
  void endpointCredentialsAndSamplerAreApplied(boolean hasName, String expected) throws Exception {
    properties.set("jaeger.auth.token", "secret");
    properties.set("jaeger.tags", "path=100% a+b/c");
    if (hasName) {
      properties.set("jaeger.user", "me");
      properties.set("jaeger.password", "ü");
    }
    List<String> authorizations = new CopyOnWriteArrayList<>();
    List<byte[]> batches = new CopyOnWriteArrayList<>();
    HttpServer collector = collector(authorizations, batches);
    try (MeshspanSdk sdk = MeshspanSdk.builder().atExit(MeshspanSdk.AtExit.NOTHING).start()) {
      sdk.meshspan().raft().leaderElection(1, "node-1").close();
      assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
    } finally {
      collector.stop(0);
    }

    assertThat(authorizations).containsExactly(expected);
    assertThat(batches).hasSize(1);
    assertThat(flags(batches.get(0))).as("sampled, and not debug").isEqualTo(1);
    assertThat(new String(batches.get(0), UTF_8)).contains("100% a+b/c");
  }

  private HttpServer collector(List<String> authorizations, List<byte[]> batches)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api/traces",
        exchange -> {
          authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
          batches.add(exchange.getRequestBody().readAllBytes());
          exchange.sendResponseHeaders(202, -1);
          exchange.close();
        });
    server.start();
    properties.set(
        "jaeger.endpoint", "http://127.0.0.1:" + server.getAddress().getPort() + "/api/traces");
    return server;
  }

  /** The flags of the first span, {@code batch.spans[0].flags} in {@code jaeger.thrift}. */
  private static int flags(byte[] batch) throws TException {
    TProtocol in = new TBinaryProtocol(new TMemoryInputTransport(batch));
    enter(in, 2);
    TList spans = in.readListBegin();
    assertThat(spans.size).isEqualTo(1);
    enter(in, 7);
    return in.readI32();
  }

  private static void enter(TProtocol in, int number) throws TException {
    in.readStructBegin();
    for (TField field = in.readFieldBegin(); field.id != number; field = in.readFieldBegin()) {
      assertThat(field.type).isNotEqualTo(TType.STOP);
      TProtocolUtil.skip(in, field.type);
    }
  }
}
