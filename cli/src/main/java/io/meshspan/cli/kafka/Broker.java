package io.meshspan.cli.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The folder and command lines of a Kafka node that is both broker and controller. All timeouts are
 * Kafka's defaults.
 */
public final class Broker {
  private static final ObjectMapper JSON = new ObjectMapper();

  // Any 16 bytes in Base64. The agent names the mesh after the first 8 characters.
  private static final String CLUSTER_ID = "meshspan-demo-clusterA";

  private final int id;
  private final List<BrokerPorts> cluster;
  private final Path folder;
  private final KafkaJars jars;

  /**
   * Describes a broker.
   *
   * @param id from 1
   * @param cluster the ports of all brokers, in the order of their ids
   * @param folder absolute, and must exist
   */
  public Broker(int id, List<BrokerPorts> cluster, Path folder, KafkaJars jars) {
    this.id = id;
    this.cluster = List.copyOf(cluster);
    this.folder = folder;
    this.jars = jars;
  }

  /** A leader of KRaft's quorum; the id is -1 if the epoch has none. */
  public record QuorumState(int leaderId, long epoch) {}

  /** The name that the agent gives to a broker. */
  public static String name(int id) {
    return "kafka-" + id;
  }

  /** The JVM option that adds the agent. */
  public static String agentOption(Path agent, int otlpHttpPort) {
    return "-javaagent:" + agent + "=endpoint=http://" + BrokerPorts.HOST + ":" + otlpHttpPort;
  }

  public BrokerPorts ports() {
    return cluster.get(id - 1);
  }

  /** The output of its processes. */
  public Path log() {
    return folder.resolve("server.log");
  }

  public boolean isFormatted() {
    return Files.exists(folder.resolve("data").resolve("meta.properties"));
  }

  /** Starts Kafka's tool that formats the storage, which must precede the first start. */
  public Process startFormatting() throws IOException {
    return startJava(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"),
        List.of("kafka.tools.StorageTool", "format", "--cluster-id", CLUSTER_ID, "--config"));
  }

  public Process start(List<String> jvmOptions) throws IOException {
    return startJava(jvmOptions, List.of("kafka.Kafka"));
  }

  /** Kafka opens the port for clients last, once the controller has unfenced the broker. */
  public boolean isServing() {
    return BrokerPorts.isOpen(ports().clients());
  }

  /** What the broker has last stored about the quorum; empty before its first start. */
  public Optional<QuorumState> quorumState() {
    try {
      JsonNode state =
          JSON.readTree(Files.readString(folder.resolve("data/__cluster_metadata-0/quorum-state")));
      return Optional.of(
          new QuorumState(state.path("leaderId").asInt(-1), state.path("leaderEpoch").asLong()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The program's last argument is the configuration file. */
  private Process startJava(List<String> jvmOptions, List<String> program) throws IOException {
    Path file = Files.writeString(folder.resolve("server.properties"), configuration());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
    command.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
    // Kafka logs through SLF4J, but reports an error if Log4j's API has no provider.
    command.add("-Dlog4j.provider=org.apache.logging.log4j.simple.internal.SimpleProvider");
    command.addAll(program);
    command.add(file.toString());
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    // Settings for a single tracer would apply to every broker.
    builder.environment().keySet().removeIf(key -> key.matches("(OTEL|MESHSPAN|JAEGER)_.*"));
    builder.environment().put("CLASSPATH", jars.classPath()); // keeps the command line readable
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
        .start();
  }

  private String configuration() {
    String voters =
        IntStream.range(0, cluster.size())
            .mapToObj(
                i ->
                    (i + 1)
                        + "@"
                        + BrokerPorts.HOST
                        + ":"
                        + cluster.get(i).controller().advertised())
            .collect(Collectors.joining(","));
    BrokerPorts ports = ports();
    return """
      process.roles=broker,controller
      node.id=%1$s
      controller.quorum.voters=%2$s
      listeners=CLIENT://%3$s:%4$s,REPLICATION://%3$s:%5$s,CONTROLLER://%3$s:%6$s
      advertised.listeners=CLIENT://%3$s:%4$s,REPLICATION://%3$s:%7$s,CONTROLLER://%3$s:%8$s
      listener.security.protocol.map=CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT
      inter.broker.listener.name=REPLICATION
      controller.listener.names=CONTROLLER
      log.dirs=data
      default.replication.factor=%9$s
      min.insync.replicas=%10$s

      # Few threads, and little memory and disk.
      num.network.threads=1
      num.io.threads=4
      log.cleaner.dedupe.buffer.size=8388608
      log.index.size.max.bytes=262144
      log.segment.bytes=67108864
      log.retention.bytes=67108864
      log.retention.check.interval.ms=10000
      log.segment.delete.delay.ms=1000
      """
        .formatted(
            id,
            voters,
            BrokerPorts.HOST,
            ports.clients(),
            ports.replication().bound(),
            ports.controller().bound(),
            ports.replication().advertised(),
            ports.controller().advertised(),
            cluster.size(),
            cluster.size() / 2 + 1);
  }
}
