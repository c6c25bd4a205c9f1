package io.meshspan.bench.cost;

import io.meshspan.bench.process.TemporaryDirectory;
import io.meshspan.fixture.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster in a temporary folder, with JVM options that make its nodes comparable. */
public final class MeasuredCluster<C extends Cluster> implements AutoCloseable {
  public static final List<String> JVM_OPTIONS =
      List.of(
          // so that resident memory does not depend on how far the heap has grown
          "-Xms512m",
          "-Xmx512m",
          "-XX:+AlwaysPreTouch",
          // so that the compilers' time can be read from threads that never end
          "-XX:-UseDynamicNumberOfCompilerThreads");

  public final C cluster;

  private final List<String> systemOptions;
  private final Set<Integer> ids = new TreeSet<>();
  private final TemporaryDirectory directory;
  private boolean isClosed; // guarded by this

  /** Starts no node. The factory gets the cluster's folder. */
  public MeasuredCluster(List<String> systemOptions, Function<Path, C> factory) throws IOException {
    this.systemOptions = systemOptions;
    directory = TemporaryDirectory.create();
    cluster = factory.apply(directory.path());
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  public void start(int id, List<String> moreOptions) throws IOException {
    cluster.start(
        id, Stream.of(JVM_OPTIONS, systemOptions, moreOptions).flatMap(List::stream).toList());
    ids.add(id);
  }

  /** In the order of the ids. */
  public List<Usage> usage() throws IOException {
    List<Usage> all = new ArrayList<>();
    for (int id : ids) {
      all.add(Usage.of(cluster.process(id).toHandle()));
    }
    return all;
  }

  public List<Usage> usageSince(List<Usage> before) throws IOException {
    List<Usage> now = usage();
    return IntStream.range(0, now.size()).mapToObj(i -> now.get(i).since(before.get(i))).toList();
  }

  /** Kills the nodes and deletes their folders. Idempotent. */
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
