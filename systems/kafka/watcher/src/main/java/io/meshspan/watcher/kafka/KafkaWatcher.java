package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.WatcherState;
import io.meshspan.api.mesh.WatcherStatusSpan;
import io.meshspan.instrumentation.common.server.ClientNames;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import io.meshspan.watcher.kafka.connection.KafkaConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;

/**
 * Reads a cluster every few seconds on a thread of its own, and reports spans. It only reads
 * metadata: it joins no group, creates no topic and fetches no record.
 */
public final class KafkaWatcher implements AutoCloseable {
  /** The first readings follow each other quickly, to show soon which offsets move. */
  private static final int FIRST_READINGS = 3;

  private static final long FIRST_PERIOD = 3 * SECOND;

  /** The least timeout for log directories, since a broker lists every replica in them. */
  private static final int DISKS_TIMEOUT_MILLIS = 10_000;

  private final String id = ServerIdentity.shortened(UUID.randomUUID().toString());
  private final KafkaConnection connection;
  private final WatcherConfig config;
  private final Consumer<String> log;
  private final Pace pace = new Pace();
  private final Requests requests;
  private final Settings settings;
  private final Replication replication;
  private final Logs logs;
  private final Groups groups;
  private final Transactions transactions;
  private final Disks disks;
  private final Interval offsetsDue = new Interval(9 * SECOND);
  private final Interval settingsDue = new Interval(19 * SECOND);
  private final CountDownLatch firstReadings = new CountDownLatch(FIRST_READINGS);
  private final Thread thread = new Thread(this::run, "meshspan-watcher");
  private Meshspan meshspan;
  private List<String> logged = List.of();
  private volatile String error = "";
  private volatile boolean omitsStopInOutage;

  /**
   * Creates a watcher that is not started.
   *
   * @param log gets a sentence when the connection is lost or back, or a fact cannot be read
   */
  public KafkaWatcher(KafkaConnection connection, WatcherConfig config, Consumer<String> log) {
    this.config = config;
    this.connection = connection;
    this.log = log;
    Admin admin = connection.admin();
    requests =
        new Requests(
            new Gaps(connection::explain, System::nanoTime),
            pace,
            System::nanoTime,
            config.skipped());
    settings = new Settings(admin, requests);
    replication = new Replication(topic -> settings.of(topic).minInSync(), config.restartTime());
    transactions = new Transactions(admin, requests);
    logs = new Logs(admin, requests, settings, transactions);
    groups = new Groups(admin, requests, logs, this::spans, config);
    disks = new Disks(requests.gaps);
  }

  /**
   * The resource that its spans need. The service and its namespace are those that the agent gives
   * a broker.
   */
  public Map<String, String> resourceAttributes() {
    return Map.of(
        "service.name",
        BrokerSpans.SYSTEM,
        "service.namespace",
        BrokerSpans.SYSTEM + "-" + ServerIdentity.shortened(connection.clusterId()),
        "mesh.watcher.id",
        id);
  }

  /** Call it once. */
  public void start(Meshspan api) {
    meshspan = api;
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Waits until the spans show what is wrong now. Returns why the last reading has failed, if it
   * has.
   */
  public Optional<String> awaitFirstReadings() throws InterruptedException {
    firstReadings.await();
    return Optional.of(error).filter(each -> !each.isEmpty());
  }

  private BrokerSpans spans() {
    return new BrokerSpans(meshspan, connection.clusterId(), System.nanoTime(), Instant.now());
  }

  private void run() {
    try {
      while (!Thread.interrupted()) {
        long start = System.nanoTime();
        Optional<ClusterMetadata> cluster = read();
        long duration = System.nanoTime() - start;
        boolean areAllAnswering = cluster.filter(each -> each.unreachable().isEmpty()).isPresent();
        long usual =
            pace.pauseAfter(
                duration,
                !areAllAnswering
                    && cluster.filter(each -> !each.answering().isEmpty()).isPresent());
        long pause =
            firstReadings.getCount() > 1 ? Math.max(SECOND / 2, FIRST_PERIOD - duration) : usual;
        if (firstReadings.getCount() == 1) {
          requests.gaps.confirmAll(); // a check from a script ends here
        }
        reportStatus(cluster, duration + pause);
        firstReadings.countDown();
        pause(pause, areAllAnswering && pause <= Pace.PERIOD);
      }
    } catch (InterruptedException | CancellationException e) {
      Thread.currentThread().interrupt(); // it was closed
    }
  }

  private void pause(long nanos, boolean followsGroups) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    while (followsGroups && end - System.nanoTime() > SECOND * 3 / 2) {
      TimeUnit.SECONDS.sleep(1);
      guarded(Fact.MEMBERS, () -> groups.reportRestless(System.nanoTime()));
    }
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
  }

  private Optional<ClusterMetadata> read() {
    String before = error;
    Optional<ClusterMetadata> cluster = Optional.empty();
    try {
      cluster = ClusterMetadata.read(connection.admin(), requests, config);
      error = cluster.isPresent() ? "" : connection.explain(requests.lastFailure());
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      error = connection.explain(e);
    }
    if (!error.equals(before)) {
      log.accept(
          error.isEmpty()
              ? "The cluster answers again."
              : "The cluster cannot be read: " + error + ". The watcher keeps trying.");
    }
    cluster.ifPresent(this::report);
    return cluster;
  }

  private void report(ClusterMetadata listed) {
    guarded(Fact.TOPIC_SETTINGS, () -> settings.readUnderReplicated(listed));
    ClusterMetadata cluster = listed.withObservers(topic -> settings.of(topic).observers());
    guarded(Fact.TOPICS, () -> replication.report(cluster, spans()));
    if (offsetsDue.isDue(cluster.at()) || firstReadings.getCount() > 0) {
      guarded(Fact.GROUPS, () -> groups.report(cluster));
      if (logs.isAnyBlocked()) {
        guarded(Fact.TRANSACTIONS, () -> transactions.report(spans()));
      }
      guarded(Fact.DISKS, () -> reportDisks(cluster));
    }
    if (settingsDue.isDue(cluster.at())) {
      guarded(Fact.BROKER_SETTINGS, () -> settings.reportBrokers(cluster, spans()));
      guarded(Fact.TOPIC_SETTINGS, () -> settings.reportTopics(cluster, spans()));
    }
  }

  private void reportDisks(ClusterMetadata cluster) {
    var options = requests.timed(new DescribeLogDirsOptions());
    options.timeoutMs(Math.max(options.timeoutMs(), DISKS_TIMEOUT_MILLIS));
    Map<Integer, Map<String, LogDirDescription>> answers =
        requests.each(
            Fact.DISKS,
            cluster.answering(),
            asked -> connection.admin().describeLogDirs(asked, options).descriptions()::get);
    answers.forEach(
        (broker, directories) ->
            guarded(Fact.DISKS, () -> disks.report(broker, directories, spans())));
  }

  /**
   * Other servers speak Kafka's protocol too. An answer that is not understood loses only its own
   * fact.
   */
  private void guarded(Fact fact, Runnable work) {
    try {
      work.run();
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      requests.gaps.add(fact, fact.title + " are not watched: " + connection.explain(e) + ".");
    }
  }

  private void reportStatus(Optional<ClusterMetadata> cluster, long period) {
    BrokerSpans spans = spans();
    WatcherState state = cluster.isPresent() ? WatcherState.CONNECTED : WatcherState.DISCONNECTED;
    WatcherStatusSpan span = spans.mesh().watcherStatus(id, state).period(period / 1e9);
    if (cluster.isEmpty()) {
      span.reason(error).closeAt(spans.wallClock());
      return;
    }
    List<Integer> unreachable = cluster.get().unreachable();
    Map<Fact, List<String>> byFact = requests.gaps.sentences();
    List<String> gaps =
        Stream.concat(
                byFact.values().stream().flatMap(List::stream),
                unreachable.stream().map(cluster.get()::describeUnreachable))
            .toList();
    // The name also gets its own attribute, so that redaction finds it.
    requests
        .gaps
        .namedGroup()
        .ifPresent(
            name ->
                span.span().setAttribute("messaging.consumer.group.name", ClientNames.clean(name)));
    span.gaps(gaps)
        .incomplete(!unreachable.isEmpty() || byFact.keySet().stream().anyMatch(Fact::isEssential))
        .unreachable(unreachable.stream().map(BrokerSpans::nameOf).toList())
        .closeAt(spans.wallClock());
    gaps.stream().filter(each -> !logged.contains(each)).forEach(log);
    logged = gaps;
  }

  /** Makes {@link #close} report no stop while the cluster cannot be read, so its alert stays. */
  public void omitStopInOutage() {
    omitsStopInOutage = true;
  }

  /** Stops reading, and reports that. The connection stays open. */
  @Override
  public void close() {
    if (thread.isAlive()) {
      thread.interrupt();
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      if (error.isEmpty() || !omitsStopInOutage) {
        BrokerSpans spans = spans();
        spans.mesh().watcherStatus(id, WatcherState.STOPPED).closeAt(spans.wallClock());
      }
    }
  }
}
