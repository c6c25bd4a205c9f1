package io.meshspan.demo.launcher;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Creates the child processes of the reference mesh with their command lines. */
final class MeshLauncher {
  /**
   * Maps the class data archive at a fixed address, so that processes share its memory. Newer JVMs
   * relocate it by default, which costs each process 100 MB and a tenth of a second.
   */
  private static final List<String> FIXED_ARCHIVE_ADDRESS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0");

  private MeshLauncher() {}

  /**
   * Creates a node, not yet started.
   *
   * @param identity the node's endpoint of the identity service
   */
  static MeshProcess node(int number, String identity, ReferenceMesh.Plan plan, int otlpPort) {
    String name = "node-" + number;
    List<String> command = java(256, plan.jar());
    // A killed node loses the spans that it has not sent yet.
    command.add("-Dotel.bsp.schedule.delay=250");
    if (plan.hasMetrics()) {
      int port = NodePorts.metrics(number, plan.portOffset());
      command.add("-Dotel.metrics.exporter=prometheus");
      command.add("-Dotel.exporter.prometheus.port=" + port);
    }
    command.addAll(List.of("-jar", plan.jar().toString(), "--id", name));
    command.addAll(List.of("--identity", identity, "--otlp", "http://127.0.0.1:" + otlpPort));
    command.addAll(List.of("--ebpf", plan.ebpf()));
    plan.rate().ifPresent(rate -> command.addAll(List.of("--rate", rate.toString())));
    return process(name, command, plan);
  }

  static MeshProcess identityService(ReferenceMesh.Plan plan) {
    List<String> command = java(48, plan.jar());
    command.addAll(List.of("-jar", plan.jar().toString(), "identity"));
    command.addAll(List.of("--svid-lifetime", String.valueOf(plan.svidLifetime().toSeconds())));
    return process("identity", command, plan);
  }

  private static MeshProcess process(String name, List<String> command, ReferenceMesh.Plan plan) {
    Path folder = plan.directory().of(name);
    command.addAll(List.of("--nodes", String.valueOf(plan.nodes())));
    command.addAll(List.of("--data", folder.toString()));
    command.addAll(List.of("--port-offset", String.valueOf(plan.portOffset())));
    return new MeshProcess(name, List.copyOf(command), folder);
  }

  /** The start of a command line for the mesh's jar. */
  static List<String> java(int megabytes, Path jar) {
    List<String> command = DemoProcess.java(megabytes);
    Path archive = jar.resolveSibling("meshspan-mesh.jsa");
    if (Files.exists(archive)) { // created by the build; other JVM versions ignore it
      command.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable"));
      command.addAll(FIXED_ARCHIVE_ADDRESS);
    }
    return command;
  }
}
