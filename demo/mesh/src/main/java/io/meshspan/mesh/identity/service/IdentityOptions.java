package io.meshspan.mesh.identity.service;

import io.meshspan.mesh.process.OptionParser;
import io.meshspan.mesh.topology.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Configuration of the identity service.
 *
 * @param nodes how many nodes get an identity, 1 to 9
 * @param root directory with the root of trust, if services share one; otherwise the service
 *     creates its own in {@code data}
 * @param data directory for the root, the log and the nodes' sockets
 * @param portOffset added to the ports, if the service listens on ports
 * @param lifetime of each SVID, 2 s to one day
 */
public record IdentityOptions(
    int nodes, Optional<Path> root, Path data, int portOffset, Duration lifetime, Sockets sockets) {
  private static final int PORTS = 17400;

  /** What the service listens on. */
  public enum Sockets {
    /** Unix domain sockets; ports on platforms without them. */
    UNIX,
    /** Ports on loopback. */
    TCP
  }

  @Command(
      name = "java -jar meshspan-mesh.jar identity",
      description = "Runs the identity service of the reference mesh until standard input closes.",
      sortOptions = false,
      footer = {"", "Prints a line ENDPOINT for each node's --identity, then READY."})
  private static final class CommandLineOptions {
    @Option(
        names = "--nodes",
        paramLabel = "N",
        required = true,
        description = "How many nodes get an identity, 1 to 9.")
    private int nodes;

    @Option(
        names = "--data",
        paramLabel = "DIR",
        required = true,
        description = "Directory for the root of trust, the log and the nodes' sockets.")
    private Path data;

    @Option(
        names = "--svid-lifetime",
        paramLabel = "SECONDS",
        defaultValue = "60",
        description =
            "How long an SVID is valid, 2 to 86400; it is replaced at half of that (default: 60).")
    private int lifetime;

    @Option(
        names = "--sockets",
        paramLabel = "unix|tcp",
        defaultValue = "unix",
        description =
            "Unix domain sockets, or loopback ports, which every user of this machine can reach (default: unix).")
    private Sockets sockets;

    @Option(
        names = "--port-offset",
        paramLabel = "N",
        defaultValue = "0",
        description = "Added to the ports 17400+i (default: 0).")
    private int portOffset;

    @Option(
        names = "--root",
        paramLabel = "DIR",
        description =
            "Directory with root.crt and root.key of another identity service: the nodes of both then trust each other.")
    private Optional<Path> root;
  }

  /** The text for {@code --help}. */
  static String usage() {
    return new OptionParser(new CommandLineOptions()).usage();
  }

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException with a message of one line, if an option is not valid
   */
  static IdentityOptions parse(List<String> arguments) {
    CommandLineOptions given = new CommandLineOptions();
    OptionParser parser = new OptionParser(given);
    parser.parse(arguments);
    parser.require(
        given.nodes >= 1 && given.nodes <= 9, "--nodes", "must be 1 to 9, got " + given.nodes);
    int maxOffset = 65_535 - PORTS - given.nodes;
    parser.require(
        given.portOffset >= 0 && given.portOffset <= maxOffset,
        "--port-offset",
        "must be 0 to " + maxOffset + ", got " + given.portOffset);
    parser.require(
        given.lifetime >= 2 && given.lifetime <= 86_400,
        "--svid-lifetime",
        "must be 2 to 86400 seconds, got " + given.lifetime);
    return new IdentityOptions(
        given.nodes,
        given.root,
        given.data,
        given.portOffset,
        Duration.ofSeconds(given.lifetime),
        given.sockets);
  }

  List<NodeId> workloads() {
    return IntStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
  }

  Path socketOf(NodeId node) {
    return data.toAbsolutePath().normalize().resolve(node + ".sock");
  }

  int portOf(NodeId node) {
    return PORTS + node.number() + portOffset;
  }
}
