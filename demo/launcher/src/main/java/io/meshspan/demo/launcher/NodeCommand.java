package io.meshspan.demo.launcher;

import io.meshspan.cli.common.StatusLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code meshspan node}: one node of the reference mesh. */
@Command(
    name = "node",
    header = "Runs one node of a mesh.",
    description = {
      "Start the other nodes in other terminals or on other machines; demo/mesh/README.md has an example."
          + " Ctrl-C stops it."
    },
    footer = {
      "  meshspan up                                           the web UI",
      "  meshspan identity --nodes 3 --data my-mesh/identity   the identity service",
      "  meshspan node --config my-mesh/node-1.conf            the first node"
    })
public final class NodeCommand implements Callable<Integer> {
  private static final int MEGABYTES = 256;
  private static final String LINKS = "LINKS ";

  @Spec private CommandSpec spec;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      required = true,
      description =
          "Configuration with lines \"name = value\"; demo/mesh/README.md lists the names.")
  private Path config;

  private String links = "";

  NodeCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    StatusLine status = StatusLine.to(spec.commandLine().getOut());
    return ForegroundProcess.run(
        MEGABYTES, List.of("--config", config.toString()), line -> print(line, status));
  }

  private void print(String line, StatusLine status) {
    if (line.startsWith(LINKS)) {
      links = line.substring(LINKS.length()).replace(",", ", ");
    } else if (line.equals("READY")) {
      status.printMessage("The node is up, with links to " + links + ". Press Ctrl-C to stop.");
    } else if (line.startsWith("STATUS ")) {
      Map<String, String> fields = NodeStatus.fields(line);
      status.update(
          String.format(
              "%s in term %s · %s peers · %s blocks · %s messages sent, %s received",
              Stream.of("role", "term", "peers", "height", "sent", "delivered")
                  .map(name -> fields.getOrDefault(name, "?"))
                  .toArray()));
    }
  }
}
