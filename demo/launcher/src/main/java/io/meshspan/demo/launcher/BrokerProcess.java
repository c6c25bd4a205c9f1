package io.meshspan.demo.launcher;

import io.meshspan.fixture.kafka.Broker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A Kafka broker of the demo. Its first process formats the storage. */
final class BrokerProcess extends DemoProcess {
  private static final long POLL_MILLIS = 100;

  private final Broker broker;
  private final List<String> jvmOptions;
  private final List<BrokerProxy> proxies;
  private final Watchdog watchdog;
  private boolean isFormatting; // guarded by this

  BrokerProcess(
      String name,
      Broker broker,
      List<String> jvmOptions,
      List<BrokerProxy> proxies,
      Watchdog watchdog) {
    super(name);
    this.broker = broker;
    this.jvmOptions = jvmOptions;
    this.proxies = proxies;
    this.watchdog = watchdog;
  }

  @Override
  Process launch() throws IOException {
    isFormatting = !broker.isFormatted();
    if (isFormatting) {
      return watchdog.watch(broker.startFormatting());
    }
    Process started = watchdog.watch(broker.start(jvmOptions));
    proxies.forEach(proxy -> proxy.serveUntil(started.onExit()));
    Daemon.start(name(), () -> awaitServing(started));
    return started;
  }

  private void awaitServing(Process started) throws InterruptedException {
    while (!started.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      if (broker.isServing()) {
        markReady();
        return;
      }
    }
  }

  @Override
  synchronized Change restartIfEnded() {
    if (isFormatting && !isAlive() && broker.isFormatted()) {
      start();
      return Change.NONE;
    }
    return super.restartIfEnded();
  }

  Path log() {
    return broker.log();
  }

  @Override
  String logs() {
    return log().toString();
  }

  Optional<Broker.QuorumState> quorumState() {
    return isReady() ? broker.quorumState() : Optional.empty();
  }
}
