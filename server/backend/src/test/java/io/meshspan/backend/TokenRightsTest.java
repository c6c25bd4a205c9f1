package io.meshspan.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.SplitHttpResponse;
import com.linecorp.armeria.server.Route;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServiceConfig;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AllowedRoutes;
import io.meshspan.backend.access.ProxyHeaders;
import io.meshspan.backend.access.Right;
import io.meshspan.backend.access.TestIssuer;
import io.meshspan.backend.access.TokenAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries every route, gRPC method and MCP tool of a running backend with each kind of token. */
@Tag("slow")
final class TokenRightsTest {
  private static final String SENDING = TokenAccess.tokenFor(Right.SEND);
  private static final String READING = TokenAccess.tokenFor(Right.READ);
  private static final String FULL = TokenAccess.tokenFor(Right.ALL);
  private static final String UNKNOWN = "a-token-in-no-file";
  private static final String NONE = "";

  // The outcomes for no token, and for an unknown, a sending, a reading and a full one.
  private static final List<String> OPEN = List.of("ok", "ok", "ok", "ok", "ok");
  private static final List<String> SENDS = List.of("401", "401", "ok", "403", "ok");
  private static final List<String> READS = List.of("401", "401", "403", "ok", "ok");
  private static final List<String> CLOSED = List.of("401", "401", "403", "403", "ok");

  private static final Set<String> HEALTH_CHECKS =
      Set.of("/health/live", "/health/ready", "/grpc.health.v1.Health/Check");
  private static final Set<String> CHANGES =
      Set.of(
          "POST /api/meshspan/silences",
          "DELETE /api/meshspan/silences/:id",
          "POST /api/meshspan/accept",
          "POST /api/meshspan/forget",
          "POST /api/archive/:id");

  private static Access access;
  private static Backend backend;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    access = TokenAccess.withFilesFor(folder, Right.values());
    backend = Backend.start(BackendConfig.onFreePorts().withAccess(access));
  }

  @AfterAll
  static void end() {
    backend.close();
  }

  @Test
  void everyRouteAndGrpcMethodNeedsItsRight() {
    List<String> tried = new ArrayList<>();
    for (Server server : backend.servers()) {
      int port = server.activeLocalPort();
      for (ServiceConfig service : server.serviceConfigs()) {
        Route route = service.route();
        List<HttpMethod> methods = methodsOf(port, route);
        assertThat(methods).as("the methods of %s", route).isNotEmpty();
        for (HttpMethod method : methods) {
          String request = method + " " + route.patternString();
          assertThat(outcomes(port, method, pathOf(route)))
              .as("%s; list a new route in AllowedRoutes, or in this test's CHANGES", request)
              .isEqualTo(expected(port, route, request));
          tried.add(request);
        }
      }
    }
    assertThat(tried).hasSizeGreaterThan(100).containsAll(CHANGES);
  }

  private static List<String> expected(int port, Route route, String request) {
    if (HEALTH_CHECKS.contains(route.patternString())) {
      return OPEN;
    }
    if (CHANGES.contains(request)) {
      return CLOSED;
    }
    Ports ports = backend.ports();
    Set<Integer> forAgents =
        Set.of(
            ports.otlpGrpc(),
            ports.otlpHttp(),
            ports.zipkin(),
            ports.jaegerHttp(),
            ports.sampling());
    return forAgents.contains(port) ? SENDS : READS;
  }

  /** Services check the method themselves, so only a request shows which ones they have. */
  private static List<HttpMethod> methodsOf(int port, Route route) {
    if (isGrpc(pathOf(route))) {
      return List.of(HttpMethod.POST);
    }
    if (route.patternString().endsWith("*")) {
      return List.of(HttpMethod.GET);
    }
    return Stream.of(HttpMethod.GET, HttpMethod.POST, HttpMethod.PUT, HttpMethod.DELETE)
        .filter(method -> send(port, method, pathOf(route), FULL).status().code() != 405)
        .toList();
  }

  private static String pathOf(Route route) {
    return route
        .patternString()
        .replaceAll("\\(.*\\)", "a/b")
        .replaceAll("[$^]", "")
        .replaceAll(":\\w+|\\*", "1");
  }

  @Test
  void aJwtHasTheRightsOfItsGroupsOnTheWebUisPortAndAnInvalidOneHasNone(@TempDir Path folder)
      throws Exception {
    TestIssuer issuer = new TestIssuer("1");
    Map<String, String> invalid = issuer.invalid();
    List<String> valid =
        List.of(
            issuer.sign(TestIssuer.claims("sales")),
            issuer.sign(TestIssuer.claims("dev")),
            issuer.sign(TestIssuer.claims("sre")));
    try (Backend own =
        Backend.start(
            BackendConfig.onFreePorts()
                .withAccess(TestIssuer.access(issuer.verifier(folder), folder)))) {
      for (Call call : guardedCalls(own)) {
        invalid.forEach(
            (why, jwt) ->
                assertThat(call.outcome("authorization", "Bearer " + jwt))
                    .as("%s: %s", call, why)
                    .isEqualTo("401"));
        List<String> onPage = List.of("403", CHANGES.contains(call.request()) ? "403" : "ok", "ok");
        assertThat(valid)
            .map(jwt -> call.outcome("authorization", "Bearer " + jwt))
            .as("%s", call)
            .isEqualTo(call.port() == own.queryPort() ? onPage : List.of("401", "401", "401"));
        assertThat(call.outcome("authorization", "Bearer " + FULL)).as("%s", call).isEqualTo("ok");
      }
    }
  }

  @Test
  void aHeaderThatDoesNotComeFromTheProxyIsRefusedOnEveryRoute(@TempDir Path folder)
      throws Exception {
    var verifier = new ProxyHeaders(List.of("192.0.2.0/24"), "x-user", Optional.of("x-groups"));
    try (Backend own =
        Backend.start(
            BackendConfig.onFreePorts().withAccess(TestIssuer.access(verifier, folder)))) {
      assertThat(guardedCalls(own))
          .allMatch(
              call ->
                  call.outcome(
                          "x-user",
                          "forger",
                          "x-groups",
                          "sre",
                          "x-forwarded-for",
                          "192.0.2.7",
                          "forwarded",
                          "for=192.0.2.7")
                      .equals("401"));
    }
  }

  /** The request is its method and pattern, without the base path. */
  private record Call(int port, HttpMethod method, String path, String request) {
    String outcome(String... namesAndValues) {
      var all = headers(method, path, NONE).toBuilder();
      for (int i = 0; i < namesAndValues.length; i += 2) {
        all.add(namesAndValues[i], namesAndValues[i + 1]);
      }
      ResponseHeaders response = send(port, all.build());
      return isGrpc(path) ? grpcOutcome(response) : httpOutcome(response);
    }
  }

  private static List<Call> guardedCalls(Backend of) {
    List<Call> calls = new ArrayList<>();
    for (Server server : of.servers()) {
      int port = server.activeLocalPort();
      for (ServiceConfig service : server.serviceConfigs()) {
        Route route = service.route();
        String pattern = route.patternString().replace("/tracing", "");
        if (!HEALTH_CHECKS.contains(pattern)) {
          methodsOf(port, route)
              .forEach(
                  method ->
                      calls.add(new Call(port, method, pathOf(route), method + " " + pattern)));
        }
      }
    }
    assertThat(calls).hasSizeGreaterThan(150).anyMatch(each -> each.path().equals("/tracing/mcp"));
    return calls;
  }

  @Test
  void aNewRouteIsClosedToSendersAndReaders() {
    try (Listeners listeners = new Listeners(access, false)) {
      for (AllowedRoutes routes : List.of(AllowedRoutes.SPANS, AllowedRoutes.QUERIES)) {
        ServerSpec spec =
            ServerSpec.forQueries(
                0,
                "a new route",
                routes,
                server -> server.service("/api/new", (context, request) -> HttpResponse.of(200)));
        int port = listeners.open(spec);
        assertThat(outcomes(port, HttpMethod.GET, "/api/new")).isEqualTo(CLOSED);
        assertThat(outcomes(port, HttpMethod.POST, "/api/new")).isEqualTo(CLOSED);
      }
    }
  }

  @Test
  void thePathOfAHealthCheckDoesNotOpenSamplingStrategies() {
    assertThat(outcomes(backend.ports().sampling(), HttpMethod.GET, "/health/live?service=shop"))
        .isEqualTo(SENDS);
  }

  @Test
  void everyMcpToolNeedsTheRightToRead() throws IOException {
    JsonNode tools = result(mcp(FULL, "tools/list", "{}")).path("tools");
    assertThat(tools).hasSameSizeAs(AllowedRoutes.MCP_TOOLS);
    for (JsonNode tool : tools) {
      String call = "{\"name\":" + tool.path("name") + "}";
      assertThat(tool.at("/annotations/readOnlyHint").asBoolean()).as(call).isTrue();
      assertThat(
              Stream.of(NONE, UNKNOWN, SENDING)
                  .map(token -> mcp(token, "tools/call", call).status().code()))
          .as(call)
          .containsExactly(401, 401, 403);
      for (String token : List.of(READING, FULL)) {
        assertThat(result(mcp(token, "tools/call", call)).path("content")).as(call).isNotEmpty();
      }
    }
  }

  private static JsonNode result(AggregatedHttpResponse response) throws IOException {
    return new ObjectMapper().readTree(response.contentUtf8()).path("result");
  }

  private static AggregatedHttpResponse mcp(String token, String method, String params) {
    String body =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":%s}".formatted(method, params);
    return client(backend.queryPort())
        .blocking()
        .execute(headers(HttpMethod.POST, "/mcp", token), body);
  }

  private static List<String> outcomes(int port, HttpMethod method, String path) {
    return Stream.of(NONE, UNKNOWN, SENDING, READING, FULL)
        .map(token -> send(port, method, path, token))
        .map(response -> isGrpc(path) ? grpcOutcome(response) : httpOutcome(response))
        .toList();
  }

  private static String httpOutcome(ResponseHeaders response) {
    String status = response.status().codeAsText();
    return status.equals("401") || status.equals("403") ? status : "ok";
  }

  private static String grpcOutcome(ResponseHeaders response) {
    assertThat(response.status().code()).isEqualTo(200);
    return switch (response.getInt("grpc-status", 0)) {
      case 16 -> "401"; // UNAUTHENTICATED
      case 7 -> "403"; // PERMISSION_DENIED
      default -> "ok";
    };
  }

  /** Does not wait for the body, since a stream has no end. */
  private static ResponseHeaders send(int port, HttpMethod method, String path, String token) {
    return send(port, headers(method, path, token));
  }

  private static ResponseHeaders send(int port, RequestHeaders headers) {
    SplitHttpResponse response = client(port).execute(headers).split();
    var unused = response.body().subscribe();
    return response.headers().join();
  }

  private static RequestHeaders headers(HttpMethod method, String path, String token) {
    String type = isGrpc(path) ? "application/grpc" : "application/json";
    return token.equals(NONE)
        ? RequestHeaders.of(method, path, "content-type", type)
        : RequestHeaders.of(method, path, "content-type", type, "authorization", "Bearer " + token);
  }

  private static boolean isGrpc(String path) {
    return path.matches("(/tracing)?/\\w+\\.[\\w.]+/.*");
  }

  private static WebClient client(int port) {
    return WebClient.of("h2c://127.0.0.1:" + port);
  }
}
