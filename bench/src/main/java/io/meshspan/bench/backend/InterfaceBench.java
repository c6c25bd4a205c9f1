package io.meshspan.bench.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.access.AllowedRoutes;
import io.meshspan.bench.Figures;
import io.meshspan.bench.backend.BackendUnderTest.Protocol;
import io.meshspan.bench.process.Http;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.Poll;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Times the commands, routes, MCP tools and assertions on a generated mesh, and on ten times its
 * spans.
 */
@Command(name = "interfaces")
public final class InterfaceBench implements Callable<Integer> {
  private static final int ROUNDS = 3;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NODE = "node-1";
  private static final String QUERY = "{ status = error }";

  /** The parameters that routes require, by the last part of their path. */
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "node|service", "name=:service",
          "flame-graph|operations|traces", "service=:service",
          "calls|errors|latencies", "service=:service",
          "traces|trace-summaries",
              "query.service_name=:service&query.start_time_min=2020-01-01T00:00:00Z"
                  + "&query.start_time_max=2100-01-01T00:00:00Z",
          "compare", "first=:id&second=:id",
          "differences", "areaMinDuration=5ms",
          "spans", "q=" + URLEncoder.encode(QUERY, UTF_8),
          "state", "of=links",
          "timeline", "incident=1");

  @Spec private CommandSpec spec;

  @Option(names = "--baseline", paramLabel = "SCRIPT")
  private Optional<Path> baseline = Optional.empty();

  @Option(names = "--spans", paramLabel = "N")
  private int spans = 5_000;

  @Parameters(paramLabel = "FILE")
  private List<Path> files = List.of();

  /** Returns "" if it has succeeded, and otherwise what to note beside its time. */
  private interface Call {
    String run() throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<MeshspanBackend> builds = new ArrayList<>(List.of(MeshspanBackend.STANDARD));
    baseline.ifPresent(script -> builds.add(MeshspanBackend.baseline(script, spec)));
    List<Figures> columns = new ArrayList<>();
    for (MeshspanBackend build : builds) {
      Figures figures = new Figures(build.name());
      measure(build, spans, figures);
      measure(build, 10 * spans, figures);
      time(figures, "--help", command(build, "--help"));
      for (Path file : files) {
        timeFile(build, file, file.getFileName().toString(), figures);
      }
      columns.add(figures);
    }
    for (int count : List.of(2 * spans, 20 * spans)) {
      for (var each : TestAssertions.of(count).entrySet()) {
        time(
            columns.get(0),
            "assertion: %s, %,d spans".formatted(each.getKey(), count),
            () -> {
              each.getValue().run();
              return "";
            });
      }
    }
    System.out.printf("Milliseconds, the median of %d:%n%n%s", ROUNDS, Figures.table(columns));
    return 0;
  }

  private static void measure(MeshspanBackend build, int count, Figures figures)
      throws IOException, InterruptedException {
    String size = "%,d spans".formatted(count);
    try (TemporaryDirectory directory = TemporaryDirectory.create()) {
      Path file = directory.path().resolve("spans.jsonl");
      try (BackendProcess backend = new BackendProcess(build, directory.path())) {
        figures.put("up, before " + size, 1_000 * backend.startSeconds());
        var unused = backend.load(Protocol.HTTP, "--spans", "" + count, "--seed", "1");
        String url = backend.launch.jaegerUrl();
        String ports = "--port-offset=" + (URI.create(url).getPort() - 16_686);
        awaitClassArchives(build, ports);
        for (String name : List.of("status", "findings", "changes", "diagram", "silence list")) {
          time(figures, name + ", " + size, command(build, (name + " " + ports).split(" ", -1)));
        }
        time(figures, "export, " + size, command(build, "export", ports, "--all", "" + file));
        String trace =
            JSON.readTree(Http.get(backend.api() + "search").body()).findPath("traceId").asText();
        timeRoutes(url, trace, size, figures);
        timeTools(url, trace, size, figures);
        String otlp = "--endpoint=" + backend.launch.otlp().get(Protocol.HTTP);
        time(figures, "import, " + size, command(build, "import", otlp, "" + file));
      }
      timeFile(build, file, "a file of " + size, figures);
    }
  }

  /** The first command of a kind writes an archive of classes, in a folder that it then removes. */
  private static void awaitClassArchives(MeshspanBackend build, String argument)
      throws IOException, InterruptedException {
    var unused = command(build, "findings", argument).run();
    File cache = build.script().resolveSibling("cli/target/class-data").toFile();
    Poll.until(
        "the archives are written",
        () -> !cache.exists() || cache.listFiles(File::isDirectory).length == 0);
  }

  private static void timeFile(MeshspanBackend build, Path file, String size, Figures figures)
      throws IOException, InterruptedException {
    awaitClassArchives(build, file.toString());
    for (String name : List.of("lint", "findings", "changes", "diagram")) {
      time(figures, name + ", " + size, command(build, name, file.toString()));
    }
  }

  private static void timeRoutes(String url, String trace, String size, Figures figures)
      throws IOException, InterruptedException {
    for (String route : new TreeSet<>(AllowedRoutes.QUERIES.get())) {
      if (route.startsWith("/api/") && !route.endsWith("*") && !route.endsWith("/stream")) {
        String last = route.substring(route.lastIndexOf('/') + 1);
        String path =
            PARAMETERS.entrySet().stream()
                .filter(it -> last.matches(it.getKey()))
                .filter(it -> !route.equals("/api/meshspan/calls"))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining("&", route + "?", ""))
                .replace(":id", trace)
                .replace(":service", NODE);
        time(
            figures,
            route + ", " + size,
            () -> {
              int status = Http.get(url + path).statusCode();
              return status == 200 ? "" : "status " + status;
            });
      }
    }
  }

  private static void timeTools(String root, String trace, String size, Figures figures)
      throws IOException, InterruptedException {
    String url = root + "/mcp";
    String span =
        JSON.readTree(Http.get(root + "/api/traces/" + trace).body()).findPath("spanID").asText();
    for (JsonNode tool : rpc(url, "tools/list", JSON.createObjectNode()).path("tools")) {
      String name = tool.path("name").asText();
      ObjectNode values =
          JSON.createObjectNode()
              .put("name", name.equals("attribute_values") ? "span.raft.term" : NODE)
              .put("service", NODE)
              .put("query", name.equals("metrics") ? QUERY + " | rate()" : QUERY)
              .put("span_id", span)
              .put("incident", 1);
      List.of("trace_id", "first", "second").forEach(it -> values.put(it, trace));
      ObjectNode call = JSON.createObjectNode().put("name", name);
      JsonNode required = tool.path("inputSchema").path("required");
      call.set("arguments", values.retain(required.valueStream().map(JsonNode::asText).toList()));
      time(
          figures,
          "MCP " + name + ", " + size,
          () -> {
            JsonNode result = rpc(url, "tools/call", call);
            return result.isMissingNode() || result.path("isError").asBoolean() ? "an error" : "";
          });
    }
  }

  private static JsonNode rpc(String url, String method, JsonNode parameters)
      throws IOException, InterruptedException {
    ObjectNode request = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
    request.put("method", method).set("params", parameters);
    return JSON.readTree(Http.post(url, "application/json", JSON.writeValueAsBytes(request)).body())
        .path("result");
  }

  private static Call command(MeshspanBackend build, String... arguments) {
    return () -> {
      int code =
          JavaProcess.meshspan(build.script(), List.of(arguments))
              .redirectErrorStream(true)
              .redirectOutput(Redirect.DISCARD)
              .start()
              .waitFor();
      return code == 0 ? "" : "exit code " + code;
    };
  }

  private static void time(Figures figures, String row, Call call)
      throws IOException, InterruptedException {
    double[] millis = new double[ROUNDS];
    String note = "";
    for (int i = 0; i < ROUNDS; i++) {
      long start = System.nanoTime();
      note = call.run();
      millis[i] = (System.nanoTime() - start) / 1e6;
    }
    Arrays.sort(millis);
    figures.put(row, millis[ROUNDS / 2], note);
  }
}
