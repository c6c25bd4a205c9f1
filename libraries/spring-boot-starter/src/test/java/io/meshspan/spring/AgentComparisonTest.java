package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.spring.ReceivedSpans.Received;
import io.meshspan.spring.RunningService.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Hooks;

/**
 * Sends the same requests to a service with the starter and to one with OpenTelemetry's Java agent,
 * and compares the spans' names, kinds, statuses, events, and their attributes' types and values.
 */
@Timeout(400) // s
@Tag("process")
class AgentComparisonTest {
  /**
   * Every difference that remains. Each must occur.
   *
   * @param line matches {@code stack request span field: agent=value starter=value}, where an
   *     absent value is {@code null}
   */
  private record Difference(String line, String reason) {
    boolean matches(String found) {
      return found.matches(line);
    }
  }

  private static final List<Difference> DIFFERENCES =
      List.of(
          new Difference(
              ".* (method|uri|status|outcome|exception|http.url|client.name): agent=null .*",
              "Spring's own attributes stay, for the queries of its users"),
          new Difference(
              ".* otel.scope.(name|version): .*", "each instrumentation has its own scope"),
          new Difference(
              ".* thread.(id|name): .* starter=null", "opt-in attributes that the agent adds"),
          new Difference(
              ".* network.peer.(address|port): .* starter=null",
              "behind a proxy, Spring's request has the client's address and not the peer's"),
          new Difference(
              "(reactive .*|servlet .* client) network.protocol.version: .* starter=null",
              "only the servlet API tells the protocol's version"),
          new Difference(
              "reactive .* (name|http.route): agent=(GET |string:)(\\S+) starter=\\2/api\\3",
              "the conventions put the application's root in the route; the agent omits WebFlux's"),
          new Difference(
              ".*/template/.* client (name: agent=GET|url.template: agent=null) .*/status/\\{code}",
              "the conventions allow a template, which only Spring's clients know"),
          new Difference(
              ".*/(thrown|refused/\\w+|template/Rest\\w+/[45]..) \\w+ otel.status_description:"
                  + " agent=null .*",
              "Spring describes an error by its exception's message"),
          new Difference(
              "reactive .* server event: agent=null .*Exception",
              "Spring also records the exceptions that WebFlux turns into responses"),
          new Difference(
              "servlet .*/template/.*/[45].. client event: agent=null .*ErrorException.*",
              "the agent traces the JDK's client, below the code that throws for a status"),
          new Difference(
              "servlet .*/refused/.* event: .* starter=.*\\.(ResourceAccess|Servlet)Exception",
              "Spring records its own wrapper, whose stack trace has the agent's exception"),
          new Difference(
              "reactive .*/refused/.* client error.type: .* starter=string:java.net.ConnectException",
              "the starter names the cause for all clients; the agent names WebClient's wrapper"),
          new Difference(
              "servlet (GET/missing|GET/rejected|POST\\S+|PURGE\\S+)"
                  + " (internal .* starter=null|trace spans: agent=2 starter=1)",
              "the agent adds a span for sendError"),
          new Difference(
              "servlet (POST|PURGE)\\S+ server (name|http.route): agent=.*/api/error starter=\\w+",
              "without a route, the agent takes that of the error page"));

  private static final Path LOG = Path.of("target", "agent-comparison.log");
  private static final Pattern PORTS = Pattern.compile("ports (\\d+) (\\d+)\\R");
  private static final String[] SERVLET = {HttpService.SERVLET, "server.servlet.context-path=/api"};
  private static final String[] REACTIVE = {HttpService.REACTIVE, "spring.webflux.base-path=/api"};

  /** A request, and the number of its spans. */
  private record Request(String method, String path, int spans) {}

  private static List<Request> requests(String... clients) {
    List<Request> requests = new ArrayList<>();
    for (String path :
        List.of(
            "/status/200?color=blue&sig=HIDDEN",
            "/status/404",
            "/status/503",
            "/rejected",
            "/handled",
            "/thrown",
            "/missing")) {
      requests.add(new Request("GET", path, 1));
    }
    requests.add(new Request("POST", "/status/200", 1));
    requests.add(new Request("PURGE", "/status/200", 1));
    for (String client : clients) {
      for (String status : List.of("200", "404", "503")) {
        requests.add(new Request("GET", "/template/" + client + "/" + status, 3));
      }
      requests.add(new Request("GET", "/signed/" + client, 3));
      requests.add(new Request("GET", "/refused/" + client, 2));
    }
    return requests;
  }

  private static final List<Request> TO_SERVLET = requests("RestClient", "RestTemplate");
  private static final List<Request> TO_REACTIVE = requests("WebClient");

  /** Runs both services until its input ends. Beside the agent, the starter records nothing. */
  static final class Services {
    public static void main(String[] arguments) throws IOException {
      try (ConfigurableApplicationContext servlet = start(SERVLET);
          ConfigurableApplicationContext reactive = start(REACTIVE)) {
        System.out.println("ports " + port(servlet) + " " + port(reactive));
        System.in.transferTo(System.out);
      }
      System.exit(0);
    }

    private static ConfigurableApplicationContext start(String[] properties) {
      return SpringApplication.run(
          HttpService.class, "--server.port=0", "--" + properties[0], "--" + properties[1]);
    }

    private static String port(ConfigurableApplicationContext context) {
      return context.getEnvironment().getProperty("local.server.port");
    }
  }

  @AfterEach
  void resetReactor() {
    Hooks.disableAutomaticContextPropagation();
  }

  @Test
  void theSpansDifferOnlyAsListed() throws Exception {
    Map<String, String> agent = recordWithAgent();
    Map<String, String> starter = new TreeMap<>();
    recordWithStarter("servlet", SERVLET, TO_SERVLET, starter);
    recordWithStarter("reactive", REACTIVE, TO_REACTIVE, starter);

    TreeSet<String> fields = new TreeSet<>(agent.keySet());
    fields.addAll(starter.keySet());
    List<String> found =
        fields.stream()
            .filter(field -> !Objects.equals(agent.get(field), starter.get(field)))
            .map(field -> field + ": agent=" + agent.get(field) + " starter=" + starter.get(field))
            .toList();
    assertThat(found)
        .filteredOn(line -> DIFFERENCES.stream().noneMatch(listed -> listed.matches(line)))
        .as("differences that are not listed")
        .isEmpty();
    assertThat(DIFFERENCES)
        .filteredOn(listed -> found.stream().noneMatch(listed::matches))
        .as("listed differences that do not occur")
        .isEmpty();
  }

  private static void recordWithStarter(
      String stack, String[] properties, List<Request> requests, Map<String, String> fields) {
    try (RunningService service = new RunningService(HttpService.class, properties)) {
      send(service.port("server"), requests)
          .forEach(
              (request, response) ->
                  describe(stack, request, service.trace(response, request.spans()), fields));
    }
  }

  private static Map<String, String> recordWithAgent() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      Process services =
          AgentJvm.command(backend, Services.class)
              .redirectErrorStream(true)
              .redirectOutput(LOG.toFile())
              .start();
      try {
        Matcher ports =
            await()
                .atMost(Duration.ofMinutes(4))
                .failFast("The services have ended; see " + LOG, () -> !services.isAlive())
                .until(() -> PORTS.matcher(Files.readString(LOG)), Matcher::find);
        Map<Request, Response> servlet = send(Integer.parseInt(ports.group(1)), TO_SERVLET);
        Map<Request, Response> reactive = send(Integer.parseInt(ports.group(2)), TO_REACTIVE);
        services.getOutputStream().close();
        assertThat(services.waitFor()).isZero(); // the agent has sent its spans

        List<Received> spans = new ReceivedSpans(backend).of("shop");
        Map<String, String> fields = new TreeMap<>();
        Map.of("servlet", servlet, "reactive", reactive)
            .forEach(
                (stack, responses) ->
                    responses.forEach(
                        (request, response) ->
                            describe(
                                stack, request, RunningService.inTrace(spans, response), fields)));
        return fields;
      } finally {
        services.destroyForcibly();
      }
    }
  }

  private static Map<Request, Response> send(int port, List<Request> requests) {
    Map<Request, Response> responses = new LinkedHashMap<>();
    for (Request request : requests) {
      responses.put(request, RunningService.send(request.method(), port, "/api" + request.path()));
    }
    return responses;
  }

  /** Adds the fields of a trace. Kind and status are among the attributes of Jaeger's API. */
  private static void describe(
      String stack, Request request, List<Received> trace, Map<String, String> fields) {
    String prefix = stack + " " + request.method() + request.path() + " ";
    fields.put(prefix + "trace spans", Integer.toString(trace.size()));
    for (Received span : trace) {
      String kind = span.attributes().get("span.kind");
      boolean isCalled = "server".equals(kind) && !span.parent().isEmpty();
      String role = prefix + (isCalled ? "called" : kind) + " ";
      fields.put(role + "name", span.name());
      span.attributes()
          .forEach(
              (key, value) ->
                  fields.put(role + key, span.types().get(key) + ":" + comparable(key, value)));
      span.events().forEach(event -> fields.put(role + "event", event.get("exception.type")));
    }
  }

  /** Each run has other ports. */
  private static String comparable(String key, String value) {
    return key.endsWith(".port")
        ? value.replaceAll("\\d{4,5}", "PORT")
        : value.replaceAll("127.0.0.1:\\d+", "127.0.0.1:PORT").replaceAll("\\s+", " ");
  }
}
