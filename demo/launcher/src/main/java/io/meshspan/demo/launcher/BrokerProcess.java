package io.meshspan.demo.launcher;

import io.meshspan.fixture.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A Kafka broker of the demo. */
final class BrokerProcess extends DemoProcess {
  private static final long POLL_MILLIS = 100;

  private final Cluster cluster;
  private final int id;
  private final List<String> jvmOptions;

  BrokerProcess(Cluster cluster, int id, List<String> jvmOptions) {
    super(cluster.nameOf(id));
    this.cluster = cluster;
    this.id = id;
    this.jvmOptions = List.copyOf(jvmOptions);
  }

  @Override
  Process launch() throws IOException {
    Process started = cluster.start(id, jvmOptions);
    Daemon.start(name(), () -> awaitServing(started));
    return started;
  }

  private void awaitServing(Process started) throws InterruptedException {
    while (!started.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      if (cluster.isServing(id)) {
        markReady();
        return;
      }
    }
  }

  @Override
  String logs() {
    return cluster.logFileOf(id).toString();
  }
}
