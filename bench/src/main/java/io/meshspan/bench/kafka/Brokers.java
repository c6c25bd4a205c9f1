package io.meshspan.bench.kafka;

import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kafka brokers in a temporary folder, connected directly, with the JVM options of a server. */
final class Brokers implements AutoCloseable {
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

  final KafkaCluster cluster;

  private final List<Integer> ids;
  private final TemporaryDirectory directory;
  private boolean isClosed; // guarded by this

  /** Starts no broker. */
  Brokers(int size, List<Path> jars) throws IOException {
    ids = IntStream.rangeClosed(1, size).boxed().toList();
    directory = TemporaryDirectory.create(Path.of(System.getProperty("java.io.tmpdir")));
    Cluster.Layout layout = new Cluster.Layout(directory.path(), Ports.free(), false);
    cluster = new KafkaCluster(jars, layout, ids, ids);
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  void start(int id, List<String> moreOptions) throws IOException {
    cluster.start(id, Stream.concat(JVM_OPTIONS.stream(), moreOptions.stream()).toList());
  }

  /** In the order of the ids. */
  List<Usage> usage() throws IOException {
    List<Usage> all = new ArrayList<>();
    for (int id : ids) {
      all.add(Usage.of(cluster.process(id)));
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
    cluster.close();
    try {
      directory.close();
    } catch (IOException e) {
      System.err.println("cannot delete " + directory.path() + ": " + e);
    }
  }
}
