package io.meshspan.agent.standalone;

import io.meshspan.agent.evidence.EvidenceChannel;
import io.meshspan.api.Meshspan;
import io.meshspan.api.runtime.ProcessKind;
import io.meshspan.api.runtime.RuntimeAttributes;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import io.meshspan.instrumentation.common.server.ServerHost;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import io.meshspan.instrumentation.common.server.SpanReporter;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.TracingStatus;
import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;

/**
 * Starts and closes the agent's SDKs, always on a thread of the agent. A server has its own, which
 * starts once its id is known. Libraries and the evidence of a process without hooks share one.
 * Evidence that cannot wait for a node gets a pending one. Thread-safe.
 */
final class AgentHost extends ServerHost {
  /** The longest that an exit or a detach waits for the backend. */
  private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);

  /** How long an exit waits for a server's last round of spans. It delays the application. */
  private static final Duration LAST_ROUND_AT_EXIT = Duration.ofMillis(300);

  /** A detach delays nothing, so it also waits for a first round, which loads classes. */
  private static final Duration LAST_ROUND_AT_DETACH = Duration.ofSeconds(5);

  private static final Duration START_LIMIT = Duration.ofSeconds(10);

  private final Map<String, String> argument;
  private final Status status;
  private final LoaderBound<ApplicationApi> applicationsOpenTelemetry;
  private final Map<String, Product> servers = new ConcurrentHashMap<>();
  private final Map<String, Product> libraries = new ConcurrentHashMap<>();
  private final List<Running> running = new CopyOnWriteArrayList<>();
  private final Thread exitHook = DaemonThreads.create("meshspan-shutdown", this::exit);
  private final AwaitedServer awaited = new AwaitedServer();
  private volatile Consumer<List<SpanData>> exportListener = spans -> {};
  private volatile boolean hasNode;
  private volatile Thread libraryStart;
  private volatile MeshspanSdk librarySdk;
  private volatile boolean isClosed;
  private volatile boolean isExiting;
  private volatile boolean hasFailed;
  private boolean hasExitHook; // guarded by this

  /** An SDK, and the thread that reports its server; empty without a hooked server. */
  private record Running(MeshspanSdk sdk, Optional<Thread> reporter, EvidenceChannel channel) {}

  AgentHost(
      Map<String, String> argument,
      Status status,
      LoaderBound<ApplicationApi> applicationsOpenTelemetry) {
    this.argument = argument;
    this.status = status;
    this.applicationsOpenTelemetry = applicationsOpenTelemetry;
  }

  @Override
  public boolean isOn(String property) {
    return !AgentProperties.setting(property).equalsIgnoreCase("off");
  }

  /** Prepares for the hooks of a library. Does not block. */
  void serve(LibraryHooks library, Optional<String> version) {
    Product product = new Product(library.system(), library.name(), version);
    if (library.isServer()) {
      servers.put(product.system(), product);
      awaited.onMarker(library); // again, since the server has waited for its hooks
      ServerHost.install(this);
    } else if (libraries.putIfAbsent(product.system(), product) == null) {
      libraryStart = DaemonThreads.create("meshspan-start", () -> openFor(product));
      libraryStart.start();
    }
  }

  /** Waits until the SDK for libraries has started, if any; their hooks make spans at once. */
  void awaitLibrarySdk() {
    Thread start = libraryStart;
    if (start != null) {
      join(start, START_LIMIT);
    }
  }

  private synchronized void openFor(Product library) {
    if (librarySdk == null) {
      openShared(builder().serviceName(library.system()), false);
    }
    announce(librarySdk.status(), library, "");
  }

  private void openShared(MeshspanSdk.Builder builder, boolean hasHeartbeat) {
    closeAll(each -> each.reporter().isEmpty());
    ApplicationContext.install(applicationsOpenTelemetry);
    // The global OpenTelemetry is that of the agent's class loader.
    librarySdk = start(builder, Optional.empty(), Attributes.empty(), hasHeartbeat);
    hasNode = true;
  }

  /** Makes a node of a process that has no hooks. The user's names take precedence. */
  synchronized void openWithoutHooks(String service, String instance) {
    if (hasNode || isClosed || isExiting) {
      return;
    }
    MeshspanSdk.Builder builder =
        builder().serviceName(service).resourceAttributes(Map.of("service.instance.id", instance));
    AgentProperties.runWith(
        ServerResource.withoutRandomInstance(), () -> openShared(builder, true));
    TracingStatus sdk = librarySdk.status();
    String node = ServerResource.nodeName(service, instance);
    Runnable notice =
        () -> announce(sdk, "This JVM", "Meshspan observes this JVM without hooks as " + node);
    DaemonThreads.create("meshspan-notice", notice).start(); // standard error may be blocked
  }

  /** Starts an SDK that names no node, and records no start, stop or pause. */
  synchronized void openPending(String service) {
    if (!hasNode && !isClosed) {
      Attributes pending = Attributes.of(RuntimeAttributes.RUNTIME_NODE_PENDING, true);
      AgentProperties.runWith(
          ServerResource.pendingSettings(),
          () ->
              start(
                  builder().serviceName(service).asGlobal(false),
                  Optional.empty(),
                  pending,
                  false));
    }
  }

  /** Whether the process is a node, or was one before its server was undeployed. */
  boolean hasNode() {
    return hasNode;
  }

  void onExport(Consumer<List<SpanData>> listener) {
    exportListener = listener;
  }

  AwaitedServer awaited() {
    return awaited;
  }

  @Override
  public void expect(String node) {
    awaited.expect(node);
  }

  @Override
  public void expectDirectory(String path) {
    awaited.directories.add(path);
  }

  /** The SDK for evidence: that of a hooked server, if there is one. Does not block. */
  Optional<EvidenceChannel> channel() {
    return running.stream()
        .max(Comparator.comparing(each -> each.reporter().isPresent()))
        .map(Running::channel);
  }

  SpanContext currentSpan() {
    // A use of the agent's context must not precede ApplicationContext.install.
    SpanContext own =
        librarySdk == null ? SpanContext.getInvalid() : Span.current().getSpanContext();
    return own.isValid() ? own : ApplicationApi.currentSpan(applicationsOpenTelemetry);
  }

  private void closeAll(Predicate<Running> filter) {
    List<Running> closing = running.stream().filter(filter).toList();
    running.removeAll(closing);
    closing.forEach(each -> each.sdk().close());
  }

  @Override
  public synchronized Meshspan open(ServerIdentity identity) {
    if (isClosed || isExiting) {
      return Meshspan.of(OpenTelemetry.noop());
    }
    awaited.expect(identity.name());
    hasNode = true;
    if (libraries.isEmpty()) { // an SDK that only evidence uses would be a second node
      librarySdk = null;
      closeAll(each -> each.reporter().isEmpty());
    }
    Product server = servers.get(identity.system());
    ServerResource resource = new ServerResource(identity, server.version());
    String remark =
        resource.overridesNodeId() ? " (its peers' name for it, not the id that is set)" : "";
    AgentProperties.set(resource.settings());
    MeshspanSdk sdk =
        start(
            builder().resourceAttributes(resource.attributes()).asGlobal(false),
            Optional.of(Thread.currentThread()),
            Attributes.builder()
                .put("mesh.node.id", identity.name())
                .put(RuntimeAttributes.RUNTIME_PROCESS_KIND, ProcessKind.SERVER.wireValue())
                .build(),
            false);
    if (!sdk.isTracing()) {
      isClosed = true;
    }
    announce(sdk.status(), server, " as " + identity.name() + remark);
    return sdk.meshspan();
  }

  /** A server that has only stopped keeps its SDK, since {@link #endExit} decides how that ends. */
  @Override
  public void release(Reference<?> reporter) {
    while (!isClosed && !reporter.refersTo(null)) {
      DaemonThreads.park(SpanReporter.ROUND);
    }
    if (isClosed) {
      return;
    }
    Optional<Thread> thread = Optional.of(Thread.currentThread());
    closeAll(each -> each.reporter().equals(thread));
  }

  @Override
  public void flush() {
    running.forEach(each -> each.sdk().flush(Duration.ZERO));
  }

  @Override
  public boolean needsLastRound() {
    return hasFailed;
  }

  /** Returns once no SDK is starting. */
  synchronized void awaitStart() { // Every start holds this lock.
  }

  DirectSettings directSettings() {
    AgentProperties.set(
        new InheritedSettings(argument, System.getenv(), System.getProperties()).overrides());
    return new DirectSettings(System.getenv(), AgentProperties.getProperties());
  }

  private static MeshspanSdk.Builder builder() {
    Map<String, String> process = new HashMap<>();
    // Shows a restart also in a container, where the pid stays the same.
    try {
      ProcessHandle.current()
          .info()
          .startInstant()
          .ifPresent(start -> process.put("process.creation.time", start.toString()));
      process.put("process.pid", Long.toString(ProcessHandle.current().pid()));
    } catch (SecurityException e) {
      // Few policies grant this, and the attributes are optional.
    }
    return MeshspanSdk.builder()
        .resourceAttributes(process)
        .settings(Map.of("otel.bsp.schedule.delay", "1000", "meshspan.node.lifecycle", "on"))
        .shutdownLimit(FLUSH_LIMIT)
        .atExit(MeshspanSdk.AtExit.NOTHING);
  }

  private MeshspanSdk start(
      MeshspanSdk.Builder builder,
      Optional<Thread> reporter,
      Attributes process,
      boolean hasHeartbeat) {
    applyInheritedSettings();
    MeshspanSdk sdk = builder.start();
    sdk.onExport(spans -> exportListener.accept(spans));
    running.add(
        new Running(
            sdk,
            reporter,
            new EvidenceChannel(Meshspan.of(sdk.unsampled()), process, hasHeartbeat)));
    if (!hasExitHook) {
      hasExitHook = true;
      try {
        Runtime.getRuntime().addShutdownHook(exitHook);
      } catch (IllegalStateException e) {
        // The JVM already exits.
      }
    }
    return sdk;
  }

  /** Runs for each SDK, since the application may set properties after the agent's start. */
  private void applyInheritedSettings() {
    InheritedSettings inherited =
        new InheritedSettings(argument, System.getenv(), System.getProperties());
    AgentProperties.set(inherited.overrides());
    if (!inherited.ignored().isEmpty()) {
      AgentLogger.AGENT.info(
          "Meshspan's agent ignores "
              + String.join(", ", inherited.ignored())
              + ": this process names another receiver than the agent's endpoint. Put settings"
              + " for Meshspan into the agent's argument, such as token-file=PATH.");
    }
  }

  private void announce(TracingStatus sdk, Product product, String node) {
    announce(sdk, product.name(), "Meshspan traces " + product + node);
  }

  private void announce(TracingStatus sdk, String subject, String success) {
    String failure = subject + " is not traced: " + sdk.detail() + ".";
    if (sdk.isTracing()) {
      status.tracing(success + "; " + sdk.detail() + ".");
    } else if (sdk.state() == TracingStatus.State.FAILED) { // the SDK has logged it
      status.set(new Status.Outcome(false, failure));
    } else {
      status.notTracing(failure);
    }
  }

  @Override
  public boolean isClosed() {
    return isClosed;
  }

  /** An attach waits for this outcome. */
  @Override
  public void refused(String message, Throwable failure) {
    awaited.onRefused();
    warn(message, failure);
    status.set(new Status.Outcome(false, message));
  }

  @Override
  public void warn(String message, Throwable failure) {
    AgentLogger.AGENT.log(Level.WARNING, message, failure);
  }

  /** Announces the stop, and ends the agent's threads. */
  synchronized void detach() {
    endReporters(LAST_ROUND_AT_DETACH);
    running.forEach(each -> each.sdk().close());
    try {
      Runtime.getRuntime().removeShutdownHook(exitHook);
    } catch (IllegalStateException e) {
      // The JVM already exits.
    }
  }

  /** Stops the reports of servers, so that their shutdown does not look like a fault. */
  void beginExit(boolean isFailure) {
    hasFailed = isFailure;
    isExiting = true;
    if (hasNode) {
      isClosed = true;
      for (Running each : running) {
        LockSupport.unpark(each.reporter().orElse(null));
      }
    }
  }

  /**
   * Closing an SDK announces the stop. After a failure the spans are only flushed, and the
   * diagnosis sees a crash. A hooked server that exits without a signal has failed.
   */
  void endExit(boolean isSignal, boolean isFailure) {
    if (isFailure) { // a slow last round must not hold back the reason
      flush();
    }
    endReporters(LAST_ROUND_AT_EXIT);
    for (Running each : running) {
      if (isSignal || (!isFailure && each.reporter().isEmpty())) {
        each.sdk().close();
      } else {
        each.sdk().flush(FLUSH_LIMIT);
      }
    }
  }

  /** Acts only if no tap has seen the exit, as when all evidence is off. */
  private void exit() {
    if (hasNode && !isExiting) {
      endExit(hasSignalHandler(), false);
    }
  }

  /** The JDK's thread for a signal waits for the shutdown hooks. */
  private static boolean hasSignalHandler() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] threads = new Thread[root.activeCount() + 16];
    return Arrays.stream(threads, 0, root.enumerate(threads, false))
        .anyMatch(thread -> thread.getName().matches("SIG[A-Z]+ handler"));
  }

  private void endReporters(Duration limit) {
    isClosed = true;
    for (Running each : running) {
      each.reporter().ifPresent(LockSupport::unpark);
      each.reporter().ifPresent(reporter -> join(reporter, limit));
    }
  }

  private static void join(Thread thread, Duration limit) {
    try {
      thread.join(limit.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
