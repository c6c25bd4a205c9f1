package io.meshspan.mesh.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The identity service as a real process. */
final class IdentityUnderTest {
  private static final Pattern ISSUED =
      Pattern.compile("issued (\\S+) serial=(\\S+) not_before=(\\S+) not_after=(\\S+)");

  private static final String ENDPOINT = "ENDPOINT ";

  private final Process process;
  private final Path folder;
  private final Map<String, String> endpoints;

  /** One line of the service's own record. */
  record Issued(String spiffeId, Instant notBefore, Instant notAfter) {}

  private IdentityUnderTest(Process process, Path folder, Map<String, String> endpoints) {
    this.process = process;
    this.folder = folder;
    this.endpoints = endpoints;
  }

  /** Starts it; when it returns, it is up. Without Unix domain sockets it listens on ports. */
  static IdentityUnderTest start(Path data, int nodes, int portOffset, Duration lifetime)
      throws IOException {
    Path folder = folderIn(data);
    List<String> command = NodeUnderTest.java("-Xmx48m", MeshClassPath.whole());
    command.addAll(List.of("identity", "--nodes", Integer.toString(nodes)));
    command.addAll(List.of("--data", folder.toString()));
    command.addAll(List.of("--port-offset", Integer.toString(portOffset)));
    command.addAll(List.of("--svid-lifetime", Long.toString(lifetime.toSeconds())));
    Process process =
        new ProcessBuilder(command).redirectError(data.resolve("identity.err").toFile()).start();
    BufferedReader lines = process.inputReader(UTF_8);
    Map<String, String> endpoints = new TreeMap<>();
    String line = lines.readLine();
    while (line != null && !line.equals("READY")) {
      if (line.startsWith(ENDPOINT)) {
        String[] nodeAndAddress = line.substring(ENDPOINT.length()).split(" ", 2);
        endpoints.put(nodeAndAddress[0], nodeAndAddress[1]);
      }
      line = lines.readLine();
    }
    if (line == null) {
      throw new IOException(Files.readString(data.resolve("identity.err")));
    }
    return new IdentityUnderTest(process, folder, endpoints);
  }

  static Path folderIn(Path data) {
    return data.resolve("identity");
  }

  /** Where a node gets its identity, as the service prints it. */
  String endpointOf(String node) {
    return endpoints.get(node);
  }

  /** What was issued, by serial number, as the service's log has it. */
  Map<String, Issued> issued() throws IOException {
    Map<String, Issued> issued = new TreeMap<>();
    Matcher line = ISSUED.matcher(Files.readString(folder.resolve("identity.log")));
    while (line.find()) {
      issued.put(
          line.group(2),
          new Issued(line.group(1), Instant.parse(line.group(3)), Instant.parse(line.group(4))));
    }
    return issued;
  }

  /** As kill -9 does it. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** As the end of its parent does it. */
  int closeInput() throws IOException, InterruptedException {
    process.getOutputStream().close();
    return process.waitFor();
  }
}
