package io.meshspan.backend;

import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.AccessTokens;
import io.meshspan.backend.access.AllowedRoutes;
import io.meshspan.backend.access.SignOn;
import io.meshspan.backend.api.findings.FindingsApi;
import io.meshspan.backend.api.findings.TimelineApi;
import io.meshspan.backend.api.health.HealthService;
import io.meshspan.backend.api.jaeger.JaegerApi;
import io.meshspan.backend.api.jaeger.v3.JaegerV3Api;
import io.meshspan.backend.api.mcp.McpApi;
import io.meshspan.backend.api.meshspan.ChangesApi;
import io.meshspan.backend.api.meshspan.DiagramApi;
import io.meshspan.backend.api.meshspan.LintApi;
import io.meshspan.backend.api.meshspan.MeshspanApi;
import io.meshspan.backend.api.meshspan.UserApi;
import io.meshspan.backend.api.metrics.MetricsApi;
import io.meshspan.backend.api.tempo.TempoApi;
import io.meshspan.backend.changes.AlertExplanations;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Suggestions;
import io.meshspan.backend.diagnosis.BackendDiagnosis;
import io.meshspan.backend.diagnosis.LocalDiagnosis;
import io.meshspan.backend.diagnosis.SharedDiagnosis;
import io.meshspan.backend.family.Families;
import io.meshspan.backend.family.LiveLint;
import io.meshspan.backend.grpc.GrpcResponse;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.metrics.BackendMetrics;
import io.meshspan.backend.page.LogsLink;
import io.meshspan.backend.page.PageService;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.backend.receive.Receivers;
import io.meshspan.backend.receive.ingest.ReceiveCounts;
import io.meshspan.backend.sampling.SamplingApi;
import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.settings.SettingsFile;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.query.QueryService;
import io.meshspan.query.TraceArchive;
import io.meshspan.query.consumers.ConsumerRefresh;
import io.meshspan.query.limits.MemoryLimiter;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.store.LogMergingStore;
import io.meshspan.store.SpanStore;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.clickhouse.ClickHouseStore;
import io.meshspan.store.disk.Retention;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A running backend. It receives spans over OTLP and from Zipkin and Jaeger clients, stores them in
 * memory, a directory or ClickHouse, and serves the page and the query APIs of Jaeger and Tempo.
 *
 * <pre>{@code
 * try (Backend backend = Backend.start(BackendConfig.standard())) {
 *   System.out.println("http://localhost:" + backend.queryPort());
 *   …
 * }
 * }</pre>
 *
 * <p>Listens on 127.0.0.1 unless its {@link Access} says otherwise.
 */
public final class Backend implements AutoCloseable {
  private static final String OTLP = "opentelemetry.proto.collector.trace.v1.TraceService";
  private static final String SAMPLING = "jaeger.api_v2.SamplingManager";

  /** An address takes about 300 bytes. */
  private static final int MAX_ADDRESSES = 10_000;

  private final Clock clock;
  private final Scheduler scheduler;
  private final Optional<TraceLink> traceLink;
  private final List<LogsLink> logsLinks;
  private final Optional<ClickHouseOptions> clickHouse;
  private final Stores stores;
  private final SpanStore spansWithLogs;
  private final TraceArchive archive;
  private final MemoryLimiter memoryLimiter;
  private final BackendMetrics metrics;
  private final ServerAddresses addresses = new ServerAddresses(MAX_ADDRESSES);
  private final NodeDirectory nodes = new NodeDirectory();
  private final BackendDiagnosis diagnosis;
  private final SettingsSource diagnosisSettings;
  private final Suggestions suggestions;
  private final AlertExplanations explanations;
  private final FindingsApi findings;
  private final Families families;
  private final LiveLint lint;
  private final Receivers receivers;
  private final Optional<Retention> retention;
  private final long limitBytes;
  private final long startedEpochNanos;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Listeners listeners;
  private final List<RepeatingTask> tasks = new ArrayList<>();
  private ReceiverPorts receiverPorts;
  private int tempo;
  private int sampling;
  private int jaegerGrpc;
  private int query;
  private int prometheus;

  private Backend(BackendConfig config, Clock clock) {
    this.clock = clock;
    this.scheduler = new Scheduler(clock);
    this.traceLink = config.traceLink();
    this.logsLinks = config.logsLinks();
    this.clickHouse = config.clickHouse();
    this.retention = config.data().map(data -> data.options().retention());
    this.limitBytes = config.storeLimits().bytes();
    this.stores = Stores.open(config, scheduler);
    this.spansWithLogs = new LogMergingStore(stores.store());
    this.archive = new TraceArchive(stores.archive(), stores.archivedSpans());
    // Traces in memory are shared by their readers; others are loaded for each query.
    this.memoryLimiter =
        config.data().isPresent() || config.clickHouse().isPresent()
            ? MemoryLimiter.ofThisJvm()
            : MemoryLimiter.unlimited();
    this.metrics =
        new BackendMetrics(
            stores.store(),
            stores.limits(),
            () -> stores.health().map(StoreHealth::statistics),
            stores::problem,
            clock);
    this.diagnosisSettings = config.diagnosis();
    this.diagnosis =
        stores.clickHouse().isPresent()
            ? sharedDiagnosis(stores.clickHouse().get())
            : new LocalDiagnosis(
                    scheduler,
                    config.data().map(DataDirectory::path),
                    diagnosisSettings,
                    metrics::recordCalls)
                .withStoreError(stores::error);
    this.families = config.families();
    QueryService queries = queries();
    Supplier<ChangeReports> reports =
        () -> ChangeReports.of(queries, diagnosis.source(), diagnosisSettings, scheduler.now());
    this.suggestions =
        new Suggestions(
            config.model(),
            diagnosis.source(),
            diagnosis.silences(),
            reports,
            diagnosis.suggestionStore());
    this.explanations = new AlertExplanations(reports, suggestions, scheduler.monitor("changes"));
    this.findings =
        new FindingsApi(
            diagnosis.source(), diagnosis.silences(), diagnosisSettings, suggestions, scheduler);
    config.model().ifPresent(any -> metrics.addSuggestions(suggestions));
    metrics.addConsumerGroups(diagnosis::consumerGroups);
    metrics.addDiagnosis(diagnosis.source(), diagnosis.silences(), diagnosis::deliveries);
    metrics.addTasks(scheduler::health);
    this.lint = new LiveLint(families, clock);
    this.receivers =
        new Receivers(
            spansWithLogs,
            config.receiveLimits(),
            families::withOutcomeStatus,
            batch -> {
              List<Span> spans = LogSpans.without(batch);
              metrics.record(spans);
              addresses.observe(spans);
              nodes.observe(spans, scheduler.now());
              lint.observe(spans);
              diagnosis.onStored(batch);
            });
    metrics.addReceivers(receivers::countsByProtocol);
    metrics.addLogRecords(receivers::logRecords);
    this.listeners = new Listeners(config.access(), stores.store().isRemote());
    this.startedEpochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  private SharedDiagnosis sharedDiagnosis(ClickHouseStore store) {
    return SharedDiagnosis.open(
        new SharedDiagnosis.Store(
            store.feed(),
            store.documents(),
            () -> !closed.get() && store.error().isEmpty(),
            store::writeDelay),
        new SharedDiagnosis.Observers(nodes, addresses, metrics::recordCalls),
        diagnosisSettings,
        scheduler);
  }

  /**
   * Starts a backend, which accepts spans and queries when this method returns.
   *
   * @throws PortInUseException when a port is in use; nothing is left running then
   * @throws AccessException when this machine does not have the address
   * @throws DataDirectoryException when the data directory cannot be used
   * @throws io.meshspan.store.clickhouse.ClickHouseException when ClickHouse cannot be used
   */
  public static Backend start(BackendConfig config) {
    Backend backend = new Backend(config, Clock.systemUTC());
    try {
      backend.open(config);
      return backend;
    } catch (RuntimeException e) {
      backend.close();
      throw e;
    }
  }

  private void open(BackendConfig config) {
    Ports ports = config.ports();
    receiverPorts = new ReceiverPorts(listeners, config, receivers, health(OTLP), scheduler);
    tempo =
        listeners.open(
            ServerSpec.forQueries(
                ports.tempo(), "Tempo queries", AllowedRoutes.TEMPO, this::mountTempo));
    sampling =
        listeners.open(
            ServerSpec.forQueries(
                ports.sampling(),
                "sampling strategies",
                AllowedRoutes.SAMPLING,
                server -> {
                  health(SAMPLING).mount(server);
                  new SamplingApi(config.sampling()).mount(server);
                }));
    jaegerGrpc =
        listeners.open(
            ServerSpec.forQueries(
                ports.jaegerGrpc(),
                "Jaeger queries over gRPC",
                AllowedRoutes.QUERIES,
                this::mountJaegerGrpc));
    query =
        listeners.openPage(
            ServerSpec.forQueries(
                ports.query(),
                "the web UI and queries",
                AllowedRoutes.QUERIES,
                server -> mountQueries(server, config)));
    prometheus =
        listeners.open(
            ServerSpec.forQueries(
                ports.metrics(), "metrics", AllowedRoutes.METRICS, this::mountMetrics));
    diagnosis.start(config.alerting(), page(config), explanations);
    startTask("suggestions", suggestions::poll);
    if (diagnosisSettings instanceof SettingsFile file) {
      startReload("diagnosis-settings", file::reload, Duration.ofSeconds(1));
    }
    config
        .access()
        .tokens()
        .ifPresent(
            tokens -> startReload("token-files", tokens::reload, AccessTokens.RELOAD_INTERVAL));
  }

  private URI page(BackendConfig config) {
    return URI.create(config.access().pageUrl(queryPort()));
  }

  private void startReload(String name, Runnable reload, Duration interval) {
    startTask(
        name,
        () -> {
          reload.run();
          return interval;
        });
  }

  private void startTask(String name, Supplier<Duration> work) {
    RepeatingTask task = new RepeatingTask(scheduler.monitor(name), work);
    tasks.add(task);
    scheduler.start(task);
  }

  List<Server> servers() {
    return listeners.servers();
  }

  private QueryService queries() {
    return QueryService.of(spansWithLogs, families.registry())
        .withArchive(archive)
        .withLimiter(memoryLimiter)
        .withNodes(nodes)
        .withOperationNames(metrics.operationNames())
        .withAddresses(addresses);
  }

  private HealthService health(String service) {
    return new HealthService(() -> stores.error().isEmpty(), service);
  }

  private void mountJaegerGrpc(ServerBuilder server) {
    health(JaegerV3Api.SERVICE).mount(server);
    new JaegerV3Api(queries()).mountGrpc(server);
    server.accessLogWriter(metrics.queryLatency("jaeger_grpc"), false);
    server.serviceUnder(
        "/", GrpcResponse.unimplemented("This port serves only " + JaegerV3Api.SERVICE + "."));
  }

  private void mountTempo(ServerBuilder server) {
    health(TempoApi.SERVICE).mount(server);
    new TempoApi(queries(), version()).mount(server);
    server.accessLogWriter(metrics.queryLatency("tempo"), false);
  }

  private void mountQueries(ServerBuilder server, BackendConfig config) {
    QueryService queries = queries();
    startTask("consumer-lag", new ConsumerRefresh(queries)::run);
    health(JaegerV3Api.SERVICE).mount(server);
    mountHealth(server);
    new MeshspanApi(
            queries, this::statistics, scheduler::health, diagnosis.source()::findings, clock)
        .mount(server);
    findings.mount(server);
    new LintApi(lint).mount(server);
    UserApi.mount(server, config.access().signOn().flatMap(SignOn::logoutUrl));
    new TimelineApi(diagnosis.source(), queries, clock).mount(server);
    new ChangesApi(queries, diagnosis.source(), diagnosisSettings, clock).mount(server);
    new DiagramApi(queries, diagnosis.source(), diagnosisSettings, clock).mount(server);
    new McpApi(
            queries,
            diagnosis.source(),
            suggestions::about,
            diagnosisSettings,
            diagnosis.silences(),
            clock,
            version(),
            traceLink,
            () -> config.alerting().pageUrl(page(config)))
        .mount(server);
    new JaegerV3Api(queries).mount(server);
    new JaegerApi(queries, receivers::decodeOtlpJson, clock).mount(server);
    server.serviceUnder(
        "/",
        PageService.create(
            config.access().basePath(),
            config.access().signOn().isPresent(),
            traceLink,
            logsLinks));
    server.accessLogWriter(metrics.queryLatency("query"), false);
    config.access().basePath().copyRoutes(server);
  }

  private void mountMetrics(ServerBuilder server) {
    mountHealth(server);
    new MetricsApi(metrics::snapshots).mount(server);
  }

  private void mountHealth(ServerBuilder server) {
    server
        .service("/health/live", (context, request) -> PlainText.of(HttpStatus.OK, "live"))
        .service(
            "/health/ready",
            (context, request) ->
                stores
                    .error()
                    .map(error -> PlainText.of(HttpStatus.SERVICE_UNAVAILABLE, error))
                    .orElseGet(() -> PlainText.of(HttpStatus.OK, "ready")));
  }

  private BackendStatistics statistics() {
    ReceiveCounts counts = receivers.counts();
    return new BackendStatistics(
        version(),
        startedEpochNanos,
        otlpGrpcPort(),
        otlpHttpPort(),
        counts.received(),
        counts.rejected(),
        stores.health().map(StoreHealth::statistics),
        clickHouse.map(stores::clickHouseStatistics),
        retention.map(Retention::bytes).orElse(limitBytes),
        keepFor(),
        receivers.countsByProtocol().entrySet().stream()
            .map(
                each ->
                    new BackendStatistics.Intake(
                        each.getKey().label(),
                        each.getValue().spans(),
                        each.getValue().bytes(),
                        each.getValue().rejectedMessages()))
            .toList(),
        metrics.queryTimes(),
        receivers.exporters().stream()
            .map(
                each ->
                    new BackendStatistics.Exporter(
                        each.sender(),
                        ChronoUnit.NANOS.between(Instant.EPOCH, each.at()),
                        each.pending(),
                        each.lost()))
            .toList(),
        receivers.logRecords(),
        receivers.metricPointsDiscarded(),
        receivers.arrivals());
  }

  /** What was recovered from the data directory at the start; empty without a data directory. */
  public Optional<RecoveredSpans> recoveredSpans() {
    return stores.recovered();
  }

  /** How long spans are kept; empty for a backend in memory. */
  public Optional<Duration> keepFor() {
    return stores.limits().age();
  }

  /** The ports that are open; 0 for Jaeger over UDP when the access settings close it. */
  public Ports ports() {
    return new Ports(
        queryPort(),
        otlpGrpcPort(),
        otlpHttpPort(),
        receiverPorts.zipkin,
        receiverPorts.jaegerUdp(),
        receiverPorts.jaegerHttp,
        tempo,
        sampling,
        jaegerGrpc,
        prometheus);
  }

  /** The port of the page and the query APIs. */
  public int queryPort() {
    return query;
  }

  public int otlpGrpcPort() {
    return receiverPorts.otlpGrpc;
  }

  public int otlpHttpPort() {
    return receiverPorts.otlpHttp;
  }

  /** The version of this build. */
  public static String version() {
    return BuildVersion.read();
  }

  /** Spans received since the start. */
  public long spansReceived() {
    return receivers.counts().received();
  }

  /** Traces in the store; 0 while ClickHouse does not answer. */
  public long tracesHeld() {
    try {
      return stores.store().counts().traces();
    } catch (StoreUnavailableException e) {
      return 0;
    }
  }

  /** Completes pending requests, for a few seconds at most, and stops. Idempotent. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      if (receiverPorts != null) {
        receiverPorts.close();
      }
      tasks.forEach(RepeatingTask::close);
      diagnosis.close();
      explanations.close();
      findings.close();
      listeners.close();
      stores.close();
    }
  }
}
