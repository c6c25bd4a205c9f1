package io.meshspan.agent.standalone;

import io.meshspan.agent.evidence.EvidenceChannel;
import io.meshspan.agent.evidence.EvidenceHost;
import io.meshspan.agent.evidence.JvmLaunch;
import io.meshspan.agent.evidence.ListeningPorts;
import io.meshspan.agent.evidence.Program;
import io.meshspan.agent.evidence.exit.ProcessEnd;
import io.meshspan.agent.evidence.profile.Profiles;
import io.meshspan.api.runtime.ExitReason;
import io.meshspan.api.runtime.ProcessKind;
import io.meshspan.api.runtime.RuntimeAttributes;
import io.meshspan.sdk.Configuration;
import io.meshspan.sdk.redaction.Redaction;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Decides when the process becomes a node, so that its evidence has an SDK. Thread-safe. */
final class ProcessNode implements EvidenceHost {
  /** In seconds. A shorter run is not even examined. */
  private static final int MIN_AGE = 3;

  /** In seconds. By then a wrapper has loaded its server, which would be a second node. */
  private static final int WRAPPER_AGE = 30;

  private static final long SLOW_EXIT_NANOS = 400_000_000;

  private final AgentHost host;
  private final LibraryIndex index;
  private final Instrumentation instrumentation;
  private final InstanceSlot slot = new InstanceSlot(Path.of(System.getProperty("java.io.tmpdir")));
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final StandbyConnection standby = new StandbyConnection();
  private Program program; // null until it is needed
  private volatile ListeningPorts ports; // the same
  private volatile boolean hasExtension;
  private volatile boolean hasDeclaredSpan;
  private volatile Optional<Program> profiled = Optional.empty();
  private boolean hasReadProfiles;
  private boolean isPrepared;
  private boolean hasStandby;
  private Optional<EvidenceChannel> flushed = Optional.empty();

  ProcessNode(AgentHost host, LibraryIndex index, Instrumentation instrumentation) {
    this.host = host;
    this.index = index;
    this.instrumentation = instrumentation;
  }

  @Override
  public synchronized Optional<EvidenceChannel> channel(Urgency urgency) {
    double age = JvmLaunch.current().uptimeAt(System.nanoTime());
    if (!host.hasNode() && (age >= MIN_AGE || urgency != Urgency.ROUTINE)) {
      decide(age, urgency);
    }
    if (urgency == Urgency.FAILED && host.channel().isEmpty()) {
      host.awaitStart();
    }
    return host.channel().map(this::withKind);
  }

  /** Makes a node of a process that the agent was attached to, unless it is a tool or pending. */
  boolean openNow() {
    return channel(Urgency.STALLED).isPresent() && host.hasNode();
  }

  private void decide(double age, Urgency urgency) {
    boolean hasFailed = urgency == Urgency.FAILED;
    if (program().isTool() && !hasFailed) {
      return;
    }
    if (!hasReadProfiles && !hasFailed && !program().isServer()) {
      hasReadProfiles = true;
      String main = Program.mainClassOf(JvmLaunch.current().program());
      // With a mistake, the process may never become a node, and start its counters.
      var profiles = Profiles.loadFor(main, setting(Profiles.SETTING), line -> warn(line, null));
      profiled = program().namedBy(profiles, main);
    }
    Optional<String> system = host.awaited().system(program());
    ProcessFacts facts =
        new ProcessFacts(
            age,
            system.isPresent(),
            urgency == Urgency.STALLED,
            system.isEmpty() && hasSettledPorts(),
            isNamed() && (age >= WRAPPER_AGE || !program().mayEmbedServer()));
    if (hasFailed || facts.isPending()) {
      if (lacksSdk()) {
        host.openPending(system.orElse(program().name()));
      }
    } else if (facts.isNode() && isOnlyAgent()) {
      JvmLaunch launch = JvmLaunch.current();
      String instance = ports.fixed().orElseGet(() -> slot.claim(launch.id()));
      host.openWithoutHooks(program().name(), launch.host() + ":" + instance);
    } else if (program().isServer() && !isPrepared) {
      prepareForFailedStart();
    }
  }

  /** Loads the code of the SDK and of TLS if the exit needs it. The server will need it anyway. */
  private void prepareForFailedStart() {
    isPrepared = true;
    var unusedId = JvmLaunch.current().id();
    DirectSettings settings = host.directSettings();
    if ((!settings.isSupported() || settings.url().getScheme().equals("https")) && isOnlyAgent()) {
      var unused = Configuration.ofThisProcess();
    }
  }

  /**
   * A server opens its ports one after another, and the lowest one names it. A member of a cluster
   * may have none, if it uses UDP.
   */
  private boolean hasSettledPorts() {
    ListeningPorts before = ports;
    try {
      ports = ListeningPorts.read();
    } catch (SecurityException e) {
      ports = new ListeningPorts(false, Optional.empty());
    }
    return (ports.isListening() || hasDeclaredSpan) && ports.equals(before);
  }

  private boolean isOnlyAgent() {
    hasExtension = Installer.hasExtension(instrumentation);
    return !hasExtension;
  }

  private static boolean isNamed() {
    return !ServerResource.givenNodeId().isEmpty() || !ServerResource.givenService().isEmpty();
  }

  private Program program() {
    if (program == null) {
      String main = JvmLaunch.current().program();
      program =
          isStrict()
              ? Program.withoutFolders(main, index.libraries())
              : Program.of(main, index.libraries());
    }
    return profiled.orElse(program);
  }

  private EvidenceChannel withKind(EvidenceChannel channel) {
    return new EvidenceChannel(
        channel.meshspan(), describe(channel.process()), channel.hasHeartbeat());
  }

  private Attributes describe(Attributes known) {
    AttributesBuilder process = known.toBuilder();
    Optional<String> awaited = host.awaited().system(program());
    if (program().isTool()) {
      process.put(RuntimeAttributes.RUNTIME_PROCESS_KIND, ProcessKind.TOOL.wireValue());
    } else if (program().isServer()
        || profiled.isPresent()
        || hasDeclaredSpan
        || awaited.isPresent()
        || (ports != null && ports.isListening())) {
      process.put(RuntimeAttributes.RUNTIME_PROCESS_KIND, ProcessKind.SERVER.wireValue());
    }
    if (known.get(RuntimeAttributes.RUNTIME_NODE_PENDING) != null && !program().isTool()) {
      String expected = awaited.isPresent() ? host.awaited().node() : ServerResource.givenNodeId();
      process.put(RuntimeAttributes.RUNTIME_NODE_EXPECTED, expected.isEmpty() ? null : expected);
    }
    return process.build();
  }

  @Override
  public void onDeclaredSpan() {
    hasDeclaredSpan = true;
  }

  @Override
  public boolean isNode() {
    return host.hasNode();
  }

  @Override
  public boolean closesInShutdownHook() {
    return false;
  }

  @Override
  public void beginExit(ProcessEnd end) {
    host.beginExit(end.isFailure());
  }

  @Override
  public void prepareHalt() {
    Optional<EvidenceChannel> channel = host.channel();
    if (channel.isPresent() && !channel.equals(flushed)) {
      flushed = channel;
      host.flush(); // loads the code
    } else if (channel.isEmpty() && !hasStandby) {
      hasStandby = true;
      standby.start(this::newSender, () -> !isClosed() && !program().isTool() && lacksSdk());
    }
  }

  private boolean lacksSdk() {
    return host.channel().isEmpty() && isOnlyAgent();
  }

  private Optional<DirectSender> newSender() throws IOException {
    DirectSettings settings = host.directSettings();
    return settings.isSupported()
        ? Optional.of(new DirectSender(settings, exit -> encode(settings, exit)))
        : Optional.empty();
  }

  /** Also serves a node whose SDK is still starting, and so takes no lock. */
  @Override
  public Optional<Consumer<Attributes>> directSender(ProcessEnd end) throws IOException {
    long start = System.nanoTime();
    boolean isHalt = end.reason() == ExitReason.HALT;
    Optional<Consumer<Attributes>> open =
        isHalt && !hasExtension && host.channel().isEmpty() ? standby.take() : Optional.empty();
    if (open.isPresent() || !lacksSdk()) {
      return open;
    }
    Optional<DirectSender> sender = newSender();
    if (sender.isEmpty()) {
      host.directSettings().probe(); // sooner than an SDK starts
      return Optional.empty();
    }
    Consumer<Attributes> connection = sender.get().connect(/* awaitsResponse= */ !isHalt);
    if (System.nanoTime() - start < SLOW_EXIT_NANOS
        && host.awaited().system(program()).isEmpty()
        && (ports == null || !ports.isListening())) {
      var unused = hasSettledPorts(); // they decide the kind of process
    }
    return Optional.of(connection);
  }

  private byte[] encode(DirectSettings settings, Attributes exit) {
    JvmLaunch launch = JvmLaunch.current();
    Attributes process =
        Attributes.of(
            RuntimeAttributes.RUNTIME_NODE_PENDING,
            true,
            RuntimeAttributes.RUNTIME_LAUNCH_ID,
            launch.id(),
            RuntimeAttributes.RUNTIME_UPTIME,
            launch.uptimeAt(System.nanoTime()));
    Map<String, String> resource =
        settings.resource(host.awaited().system(program()).orElse(program().name()));
    Attributes attributes = describe(process).toBuilder().putAll(exit).build();
    if (!settings.isStrict()) {
      return SingleSpanRequest.encode(resource, "runtime.exit", attributes.asMap());
    }
    AttributesBuilder given = Attributes.builder();
    resource.forEach(given::put);
    return SingleSpanRequest.encode(
        Redaction.strictWithoutKey(given.build()).asMap(),
        "runtime.exit",
        Redaction.strictWithoutKey(attributes).asMap());
  }

  @Override
  public void endExit(ProcessEnd end) {
    host.endExit(end.isSignal(), end.isFailure());
  }

  void detach() {
    slot.release();
  }

  @Override
  public String setting(String property) {
    return AgentProperties.setting(property);
  }

  @Override
  public SpanContext currentSpan() {
    return host.currentSpan();
  }

  @Override
  public void onExport(Consumer<List<SpanData>> listener) {
    host.onExport(listener);
  }

  @Override
  public boolean isDataDirectory(String path) {
    return host.awaited().directories.contains(path);
  }

  @Override
  public boolean isClosed() {
    return hasExtension || host.isClosed();
  }

  @Override
  public void inform(String message) {
    AgentLogger.AGENT.info(message);
  }

  @Override
  public void warn(String message, Throwable failure) {
    if (failure != null || warnings.add(message)) { // counters and hooks read the profiles too
      host.warn(message, failure);
    }
  }
}
