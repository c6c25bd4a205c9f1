package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.bench.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs {@code meshspan load}, which sends the spans of a synthetic mesh. */
final class MeshLoad {
  private MeshLoad() {}

  /**
   * Returns its report.
   *
   * @param directory for the report and the log
   */
  static JsonNode run(
      BackendUnderTest.Launch launch,
      BackendUnderTest.Protocol protocol,
      Path directory,
      String... options)
      throws IOException, InterruptedException {
    Path report = directory.resolve("load.json");
    Path log = directory.resolve("load.log");
    Files.deleteIfExists(report);
    List<String> arguments = new ArrayList<>(List.of("load", "--report", report.toString()));
    arguments.addAll(List.of("--endpoint", launch.otlp().get(protocol)));
    arguments.addAll(List.of("--protocol", protocol.name().toLowerCase(Locale.ROOT)));
    arguments.addAll(List.of(options));
    Process load =
        JavaProcess.meshspan(arguments)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(load::destroy));
    load.waitFor();
    if (!Files.exists(report)) { // the exit code also says whether spans were dropped
      throw new IOException("meshspan load failed:\n" + Files.readString(log));
    }
    return new ObjectMapper().readTree(report.toFile());
  }
}
