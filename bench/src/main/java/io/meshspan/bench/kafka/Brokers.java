package io.meshspan.bench.kafka;

import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.fixture.kafka.Broker;
import io.meshspan.fixture.kafka.BrokerPorts;
import io.meshspan.fixture.kafka.KafkaJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kafka brokers in a temporary folder, connected directly. Their ids count from 1. */
final class Cluster implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  private static final List<String> JVM_OPTIONS =
      List.of(
          // as Kafka's own script
          "-XX:+UseG1GC",
          "-XX:MaxGCPauseMillis=20",
          "-XX:InitiatingHeapOccupancyPercent=35",
          "-XX:MaxInlineLevel=15",
          // so that resident memory does not depend on how far the heap has grown
          "-Xms512m",
          "-Xmx512m",
          "-XX:+AlwaysPreTouch",
          // so that the compilers' time can be read from threads that never end
          "-XX:-UseDynamicNumberOfCompilerThreads");

  private final TemporaryDirectory directory;
  private final List<BrokerPorts> ports;
  private final List<Broker> brokers = new ArrayList<>();
  private final Map<Integer, Process> processes = new ConcurrentSkipListMap<>();
  private boolean isClosed; // guarded by this

  private Cluster(TemporaryDirectory directory, List<BrokerPorts> ports) {
    this.directory = directory;
    this.ports = ports;
  }

  /** Formats the brokers' storage, and starts none. */
  static Cluster create(int size, KafkaJars jars) throws IOException, InterruptedException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    Cluster cluster = new Cluster(TemporaryDirectory.create(temporary), freePorts(size));
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close)); // also if formatting fails
    for (int id = 1; id <= size; id++) {
      Path folder = Files.createDirectory(cluster.directory.path().resolve(Broker.name(id)));
      Broker broker = new Broker(id, cluster.ports, folder, jars);
      cluster.brokers.add(broker);
      cluster.processes.put(id, broker.startFormatting());
    }
    for (int id = 1; id <= size; id++) {
      if (cluster.process(id).waitFor() != 0) {
        throw cluster.failure(id, "was not formatted");
      }
    }
    return cluster;
  }

  /** Below 32,768, above which systems choose ports for connections. */
  private static List<BrokerPorts> freePorts(int size) {
    int first =
        ThreadLocalRandom.current()
            .ints(20_000, 32_000)
            .filter(each -> IntStream.range(each, each + 3 * size).noneMatch(BrokerPorts::isOpen))
            .findFirst()
            .orElseThrow();
    return Stream.iterate(first, port -> port + 3)
        .limit(size)
        .map(port -> new BrokerPorts(port, direct(port + 1), direct(port + 2)))
        .toList();
  }

  private static BrokerPorts.Listener direct(int port) {
    return new BrokerPorts.Listener(port, port);
  }

  String bootstrapServers() {
    return BrokerPorts.bootstrapServers(ports);
  }

  synchronized void start(int id, List<String> moreOptions) throws IOException {
    List<String> options = Stream.concat(JVM_OPTIONS.stream(), moreOptions.stream()).toList();
    processes.put(id, brokers.get(id - 1).start(options));
  }

  void awaitServing(int id) throws IOException, InterruptedException {
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!brokers.get(id - 1).isServing()) {
      if (process(id).waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
        throw failure(id, "did not start");
      }
    }
  }

  /** An exception with the end of the broker's log, which is about to be deleted. */
  IOException failure(int id, String problem) throws IOException {
    List<String> log = Files.readAllLines(brokers.get(id - 1).log());
    List<String> last = log.subList(Math.max(0, log.size() - 20), log.size());
    return new IOException(Broker.name(id) + " " + problem + ":\n" + String.join("\n", last));
  }

  Process process(int id) {
    return processes.get(id);
  }

  /** In the order of the ids. */
  List<Usage> usage() throws IOException {
    List<Usage> all = new ArrayList<>();
    for (Process process : processes.values()) {
      all.add(Usage.of(process));
    }
    return all;
  }

  /** Kills the brokers and deletes their folders. Idempotent. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    try {
      directory.close();
    } catch (IOException e) {
      System.err.println("cannot delete " + directory.path() + ": " + e);
    }
  }
}
