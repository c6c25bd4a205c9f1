package io.meshspan.agent.standalone;

import io.meshspan.agent.boot.MeshspanAgent;
import io.meshspan.agent.boot.Session;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;

/**
 * Starts and ends the agent. Every JVM with the agent runs {@link #start}, also a short-lived tool,
 * so that method loads as few classes as it can.
 */
public final class AgentSession implements Session, HookTransformer.Listener {
  /** How long an attach waits until a hook has learnt the node's id and the SDK has started. */
  private static final Duration ATTACH_LIMIT = Duration.ofSeconds(20);

  /** Longer than a server takes to load its classes, and than most tools run. */
  private static final Duration NOTICE_DELAY = Duration.ofMinutes(1);

  /** Loaded by the first use of the application's OpenTelemetry. The build relocates constants. */
  private static final String CONTEXT_STORAGE =
      String.join(".", "io", "opentelemetry", "context", "LazyStorage");

  private final LibraryIndex index = new LibraryIndex();
  private final Status status = new Status();
  private final LoaderBound<ApplicationApi> openTelemetries = new LoaderBound<>();
  private Map<String, String> settings;
  private Instrumentation instrumentation;
  private HookTransformer transformer;
  private Thread notice;
  private boolean isAttached;
  private String message = "";
  private AgentHost host; // null until a library is loaded; guarded by this
  private Installer installer; // the same

  /** For the entry class, which calls it by reflection. */
  public AgentSession() {}

  @Override
  public boolean start(String argument, Instrumentation instrumentation) {
    if (!begin(argument, instrumentation)) {
      MeshspanAgent.warn(message);
      return false;
    }
    notice = new Thread(null, new Notice(), "meshspan-notice", 0, false);
    notice.setDaemon(true);
    notice.start();
    return true;
  }

  private boolean begin(String argument, Instrumentation instrumentation) {
    try {
      settings = AgentArgument.parse(argument);
      AgentProperties.set(settings);
    } catch (IllegalArgumentException e) {
      message = "Meshspan's agent is off: " + e.getMessage() + ".";
      return false;
    }
    this.instrumentation = instrumentation;
    transformer = new HookTransformer(instrumentation, this);
    instrumentation.addTransformer(transformer, true);
    return true;
  }

  @Override
  public void onClass(ClassLoader loader, String className) {
    if (className.equals(CONTEXT_STORAGE)) {
      openTelemetries.add(loader, new ApplicationApi(loader));
    }
    for (String hooksClass : index.librariesOf(className)) {
      LibraryHooks library = installer().load(hooksClass, loader);
      if (library.isServer() || !isAttached) {
        installer().install(library, loader);
      }
    }
  }

  private synchronized Installer installer() {
    if (installer == null) {
      endNotice();
      host = new AgentHost(settings, status, openTelemetries);
      installer = new Installer(instrumentation, transformer, status, host);
    }
    return installer;
  }

  private synchronized Optional<AgentHost> host() {
    return Optional.ofNullable(host);
  }

  @Override
  public boolean attach(String argument, Instrumentation instrumentation) {
    isAttached = true;
    if (!begin(argument, instrumentation)) {
      return false;
    }
    Status.Outcome outcome;
    try {
      outcome = hookLoadedClasses();
    } catch (UnmodifiableClassException | RuntimeException | Error e) {
      outcome = new Status.Outcome(false, "Meshspan's agent is off: it failed with " + e + ".");
    }
    message = outcome.line();
    return outcome.isTracing() || !end();
  }

  private Status.Outcome hookLoadedClasses() throws UnmodifiableClassException {
    String embedded = "";
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      for (String hooksClass : index.librariesOf(type.getName())) {
        LibraryHooks library = installer().load(hooksClass, type.getClassLoader());
        if (library.isServer()) {
          installer().install(library, type.getClassLoader());
        } else {
          embedded = library.name();
        }
      }
    }
    if (transformer.installations().isEmpty()) {
      String reason =
          embedded.isEmpty()
              ? nothingFound()
              : embedded + " is traced only from its start; restart the process with -javaagent";
      return status
          .await(Duration.ZERO)
          .orElse(new Status.Outcome(false, "Meshspan's agent is off: " + reason + "."));
    }
    transformer.catchUp();
    return status
        .await(ATTACH_LIMIT)
        .orElse(
            new Status.Outcome(
                true,
                "Meshspan's hooks are installed, but the server has not run any yet. Its standard"
                    + " error will say what is traced."));
  }

  @Override
  public boolean detach() {
    for (Installation installation : transformer.installations()) {
      if (!installation.library().isServer()) {
        message =
            "Meshspan's agent stays on: it cannot leave "
                + installation.library().name()
                + " while that runs; restart the process without -javaagent.";
        return false;
      }
    }
    if (!end()) {
      return false;
    }
    message = "Meshspan's agent is detached.";
    AgentLogger.AGENT.info(message);
    return true;
  }

  private boolean end() {
    endNotice();
    try {
      transformer.restore();
      release();
      return true;
    } catch (UnmodifiableClassException | RuntimeException | LinkageError e) {
      message = "Meshspan's agent has stopped, but its hooks stay until a restart: " + e + ".";
      return false;
    } finally {
      host().ifPresent(AgentHost::detach);
    }
  }

  private synchronized void release() {
    openTelemetries.clear();
    if (installer != null) {
      installer.clear();
    }
  }

  private void endNotice() {
    if (notice != null) {
      notice.interrupt();
    }
  }

  @Override
  public String message() {
    return message;
  }

  /** Runs once for each call site, on the first thread that reaches it. */
  @Override
  public MethodHandle link(String id, String owner, String name, MethodType type)
      throws ReflectiveOperationException {
    try {
      transformer.catchUp();
    } catch (UnmodifiableClassException | RuntimeException | LinkageError e) {
      AgentLogger.AGENT.log(
          Level.WARNING, "Some classes run without hooks, so spans may be missing.", e);
    }
    for (Installation installation : transformer.installations()) {
      if (installation.id().equals(id)) {
        host().ifPresent(AgentHost::awaitLibrarySdk);
        return installation.link(owner, name, type);
      }
    }
    throw new ClassNotFoundException(owner); // of an earlier session
  }

  private String nothingFound() {
    return "this JVM runs no supported server or cluster (" + index.names() + ")";
  }

  /** Says that there is nothing to trace, unless a library is loaded first. */
  private final class Notice implements Runnable {
    @Override
    public void run() {
      try {
        Thread.sleep(NOTICE_DELAY.toMillis());
        AgentLogger.AGENT.info("Meshspan traces nothing so far: " + nothingFound() + ".");
      } catch (InterruptedException e) {
        // There is something to trace, or the agent has ended.
      }
    }
  }
}
