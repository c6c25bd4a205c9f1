package io.meshspan.mesh.node;

import io.meshspan.mesh.ebpf.EbpfMode;
import io.meshspan.mesh.process.ConfigFile;
import io.meshspan.mesh.process.OptionParser;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a node's process, and the ports and directories that follow from them. */
@Command(
    name = "java -jar meshspan-mesh.jar",
    description = "Runs one node of the reference mesh until standard input closes.",
    sortOptions = false,
    footer = {
      "",
      "Prints READY when the node is up, then STATUS every second.",
      "For the identity service: java -jar meshspan-mesh.jar identity --help"
    })
final class NodeOptions {
  private static final String UNIX = "unix:";
  private static final int RAFT_PORTS = 17100;
  private static final int GOSSIP_PORTS = 17200;
  private static final int LINK_PORTS = 17300;

  @Spec private CommandSpec spec;

  @Option(
      names = "--id",
      paramLabel = "NAME",
      required = true,
      description = "Name of this node: node-1, node-2, ...")
  private String id;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      required = true,
      description = "Size of the mesh, 3 to 9.")
  private int nodes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      description = "Directory for the node's log and state.")
  private Path data;

  @Option(
      names = "--identity",
      paramLabel = "ADDRESS",
      required = true,
      description =
          "The node's SPIFFE Workload API: the ENDPOINT that the identity service prints.")
  private String identity;

  @Option(
      names = "--port-offset",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Added to the ports 17100+i (Raft), 17200+i (gossip), 17300+i (links) (default: 0).")
  private int portOffset;

  @Option(
      names = "--domain",
      paramLabel = "NAME",
      description =
          "DNS domain of the nodes' hosts: \"mesh\" for node-1.mesh, node-2.mesh, ... Without it,"
              + " all nodes run on this host.")
  private Optional<String> domain;

  @Option(
      names = "--otlp",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:4318",
      description = "Where spans are exported, over OTLP/HTTP (default: http://127.0.0.1:4318).")
  private String otlp;

  @Option(
      names = "--ebpf",
      paramLabel = "MODE",
      defaultValue = "auto",
      description =
          "Where eBPF programs run: auto (in the kernel if permitted, else in user space), kernel,"
              + " user, off (default: auto).")
  private EbpfMode ebpf;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Messages and transactions per second in the whole mesh, 1 to 50 (default: 5 for every 6"
              + " nodes).")
  private Optional<Integer> rate;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "File with more of these options, one per line: nodes = 5. The command line takes"
              + " precedence.")
  void setConfig(Path file) {
    spec.defaultValueProvider(new ConfigFile(file, spec));
  }

  /**
   * Parses a command line, and the file that it names.
   *
   * @throws IllegalArgumentException with a message of one line, if an option is not valid
   */
  static NodeOptions parse(List<String> arguments) {
    NodeOptions options = new NodeOptions();
    OptionParser parser = new OptionParser(options);
    parser.parse(arguments);
    options.check(parser);
    return options;
  }

  private void check(OptionParser parser) {
    parser.require(nodes >= 3 && nodes <= 9, "--nodes", "must be 3 to 9, got " + nodes);
    parser.require(
        id.matches("node-[1-" + nodes + "]"),
        "--id",
        "must be node-1 to node-" + nodes + ", got \"" + id + "\"");
    int maxOffset = 65_535 - LINK_PORTS - nodes;
    parser.require(
        portOffset >= 0 && portOffset <= maxOffset,
        "--port-offset",
        "must be 0 to " + maxOffset + ", got " + portOffset);
    parser.require(
        domain.orElse("mesh").matches("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?"),
        "--domain",
        "must be a name such as mesh or mesh.example.com, got \"" + domain.orElse("") + "\"");
    parser.require(
        otlp.matches("https?://[^\\s/]\\S*"),
        "--otlp",
        "must be like http://127.0.0.1:4318, got \"" + otlp + "\"");
    parser.require(
        identity.matches("unix:.+|tcp://[0-9a-f.:\\[\\]]+:[0-9]{1,5}"),
        "--identity",
        "must be like unix:/path or tcp://127.0.0.1:17401, got \"" + identity + "\"");
    parser.require(
        rate.isEmpty() || (rate.get() >= 1 && rate.get() <= WorkloadOptions.MAX_PER_SECOND),
        "--rate",
        "must be 1 to " + WorkloadOptions.MAX_PER_SECOND + ", got " + rate.orElse(0));
  }

  NodeId self() {
    return NodeId.parse(id);
  }

  Path data() {
    return data;
  }

  /** The node's Workload API: {@code unix:} with an absolute path, or {@code tcp://IP:port}. */
  String identity() {
    return identity.startsWith(UNIX)
        ? UNIX + Path.of(identity.substring(UNIX.length())).toAbsolutePath().normalize()
        : identity;
  }

  String otlp() {
    return otlp;
  }

  EbpfMode ebpf() {
    return ebpf;
  }

  WorkloadOptions workload() {
    return rate.map(perSecond -> WorkloadOptions.share(perSecond, nodes))
        .orElse(WorkloadOptions.DEFAULT);
  }

  Topology topology() {
    return Topology.ringWithChord(nodes);
  }

  /**
   * Raft's state contains the members' addresses, so each size and each set of ports has its own.
   */
  Path raftDirectory() {
    String mesh = nodes + "-nodes-from-port-" + raft().portOf(new NodeId(1));
    return data.resolve("raft").resolve(mesh + domain.map(name -> "-in-" + name).orElse(""));
  }

  /** The ledger follows from Raft's log, so there is one for each {@link #raftDirectory}. */
  Path ledgerDirectory() {
    return data.resolve("ledger").resolve(raftDirectory().getFileName());
  }

  Path learningDirectory() {
    return data.resolve("learning");
  }

  NodeAddresses raft() {
    return addresses(RAFT_PORTS);
  }

  NodeAddresses gossip() {
    return addresses(GOSSIP_PORTS);
  }

  NodeAddresses links() {
    return addresses(LINK_PORTS);
  }

  private NodeAddresses addresses(int firstPort) {
    return new NodeAddresses(domain, node -> firstPort + node.number() + portOffset);
  }
}
