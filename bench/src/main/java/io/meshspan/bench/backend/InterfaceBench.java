package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.access.AllowedRoutes;
import io.meshspan.bench.Figures;
import io.meshspan.bench.backend.BackendUnderTest.Protocol;
import io.meshspan.bench.process.Http;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Times the commands, routes and MCP tools on a generated mesh, and on ten times its spans. */
@Command(name = "interfaces")
public final class InterfaceBench implements Callable<Integer> {
  private static final int ROUNDS = 3;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NODE = "node-1";
  private static final String QUERY = "{ status = error }";

  /** The parameters that routes require. */
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "/api/meshspan/node", "?name=" + NODE,
          "/api/meshspan/service", "?name=" + NODE,
          "/api/meshspan/flame-graph", "?service=" + NODE,
          "/api/operations", "?service=" + NODE,
          "/api/traces", "?service=" + NODE);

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
        for (String name : List.of("status", "findings", "changes", "diagram", "silence")) {
          time(figures, name + ", " + size, command(build, name, ports));
        }
        time(figures, "export, " + size, command(build, "export", ports, "--all", "" + file));
        String trace =
            JSON.readTree(Http.get(backend.api() + "search").body()).findPath("traceId").asText();
        timeRoutes(url, trace, size, figures);
        timeTools(url + "/mcp", trace, size, figures);
        time(figures, "import, " + size, command(build, "import", ports, "" + file));
      }
      timeFile(build, file, "a file of " + size, figures);
    }
  }

  private static void timeFile(MeshspanBackend build, Path file, String size, Figures figures)
      throws IOException, InterruptedException {
    for (String name : List.of("lint", "findings", "changes", "diagram")) {
      time(figures, name + ", " + size, command(build, name, file.toString()));
    }
  }

  private static void timeRoutes(String url, String trace, String size, Figures figures)
      throws IOException, InterruptedException {
    for (String route : new TreeSet<>(AllowedRoutes.QUERIES.get())) {
      if (route.startsWith("/api/") && !route.endsWith("*") && !route.endsWith("/stream")) {
        String path =
            route.replace(":id", trace).replace(":service", NODE)
                + PARAMETERS.getOrDefault(route, "");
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

  private static void timeTools(String url, String trace, String size, Figures figures)
      throws IOException, InterruptedException {
    for (JsonNode tool : rpc(url, "tools/list", JSON.createObjectNode()).path("tools")) {
      String name = tool.path("name").asText();
      Map<String, String> values =
          Map.of(
              "name",
              name.equals("attribute_values") ? "span.raft.term" : NODE,
              "service",
              NODE,
              "trace_id",
              trace,
              "query",
              name.equals("metrics") ? QUERY + " | rate()" : QUERY);
      ObjectNode call = JSON.createObjectNode().put("name", name);
      ObjectNode arguments = call.putObject("arguments");
      for (JsonNode required : tool.path("inputSchema").path("required")) {
        arguments.put(required.asText(), values.getOrDefault(required.asText(), ""));
      }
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
