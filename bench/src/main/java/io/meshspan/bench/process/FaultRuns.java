package io.meshspan.bench.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The steps that the benchmarks of {@code bench/run faults} share. */
public final class FaultRuns {
  public static final List<Integer> NODES = List.of(1, 2, 3);

  /** The diagnosis reports no partition in a cluster's first minute, while it forms. */
  public static final Duration WARM_UP = Duration.ofMinutes(1);

  /** Longer than the 15 s that the diagnosis gives a restarted node, and than a fault's grace. */
  public static final Duration REST = Duration.ofSeconds(20);

  private FaultRuns() {}

  /** Creates a folder that stays after the run. */
  public static Path createDirectory() throws IOException {
    return Files.createTempDirectory(Path.of("bench", "target").toAbsolutePath(), "faults-");
  }

  /** Starts the nodes, and waits until they serve. Returns their JVM options. */
  public static List<String> startNodes(Cluster cluster, String agentOption)
      throws IOException, InterruptedException {
    List<String> options =
        List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", agentOption);
    start(cluster, NODES, options);
    return options;
  }

  /** Starts nodes together, and waits until they serve. */
  public static void start(Cluster cluster, List<Integer> ids, List<String> options)
      throws IOException, InterruptedException {
    for (int id : ids) {
      cluster.start(id, options);
    }
    for (int id : ids) {
      cluster.awaitServing(id);
    }
  }

  /** Writes the backend's findings to {@code findings.json}, and returns them. */
  public static List<JsonNode> saveFindings(Backend backend, Path directory) throws IOException {
    URI api =
        URI.create("http://" + Ports.HOST + ":" + backend.queryPort() + "/api/meshspan/findings");
    try (InputStream response = api.toURL().openStream()) {
      JsonNode findings = new ObjectMapper().readTree(response).required("findings");
      Files.writeString(directory.resolve("findings.json"), findings.toPrettyString());
      return findings.valueStream().toList();
    }
  }
}
