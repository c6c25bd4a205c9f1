package io.meshspan.mesh.node;

import io.meshspan.mesh.process.LogOutput;
import io.meshspan.mesh.process.OptionParser;
import io.meshspan.mesh.process.ParentProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Runs a node as a process: options in, READY, STATUS and HIT lines out. */
public final class NodeProcess {
  /** The exit code for invalid options. */
  public static final int BAD_USAGE = 2;

  private static final int CANNOT_START = 1;
  private static final Duration STATUS_EVERY = Duration.ofSeconds(1);

  private NodeProcess() {}

  /**
   * Runs a node until its input closes, as it does when the parent process ends.
   *
   * @return the exit code
   */
  public static int run(
      List<String> arguments, InputStream parent, PrintStream out, PrintStream err) {
    if (arguments.contains("--help")) {
      out.print(new OptionParser(new NodeOptions()).usage());
      return 0;
    }
    NodeOptions options;
    try {
      options = NodeOptions.parse(arguments);
      Files.createDirectories(options.data());
    } catch (IllegalArgumentException e) {
      err.println("meshspan-mesh: " + e.getMessage());
      return BAD_USAGE;
    } catch (IOException e) {
      err.println("meshspan-mesh: --data: cannot create the directory: " + e.getMessage());
      return BAD_USAGE;
    }
    LogOutput.use(options.data().resolve("node.log"));
    return run(options, parent, out, err);
  }

  private static int run(
      NodeOptions options, InputStream parent, PrintStream out, PrintStream err) {
    Node node;
    try {
      node = Node.start(options);
    } catch (IOException | RuntimeException e) {
      err.println("meshspan-mesh: " + options.self() + " cannot start: " + e.getMessage());
      return CANNOT_START;
    }
    node.faults().onHit(fault -> out.println("HIT " + fault.text()));
    // Runs after SIGTERM and after main.
    Runtime.getRuntime().addShutdownHook(new Thread(node::close, "shutdown"));
    try (PeriodicTasks status = new PeriodicTasks(1)) {
      var unused =
          node.joined()
              .thenRun(
                  () -> {
                    out.println("LINKS " + node.links());
                    out.println("READY");
                    status.every(
                        STATUS_EVERY, "printing the status", () -> out.println(node.status()));
                  });
      ParentProcess.awaitEnd(parent, node::handleCommand);
    }
    return 0;
  }
}
