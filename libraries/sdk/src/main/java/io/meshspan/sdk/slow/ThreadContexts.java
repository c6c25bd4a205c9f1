package io.meshspan.sdk.slow;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.ContextStorageProvider;
import io.opentelemetry.context.Scope;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A context storage whose current contexts the sampler can read. It takes the place of
 * OpenTelemetry's default storage, so that a scope costs no second thread-local. Any other storage
 * stays in charge, and is mirrored. There is one for each process.
 */
@SuppressWarnings("ReferenceEquality") // contexts are compared by identity
public final class ThreadContexts implements ContextStorage {
  /** Further threads are not sampled. Only virtual threads get that numerous. */
  static final int MAX_THREADS = 20_000;

  private static final int CONTEXT = 0;
  private static final int MARK = 1;
  private static final int HAS_SLOT = 2;
  private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(Object[].class);
  private static final AtomicReference<ThreadContexts> INSTALLED = new AtomicReference<>();

  // The values are of a JDK class, since a thread may outlive an undeployed application.
  @SuppressWarnings("ThreadLocalUsage") // there is one instance
  private final ThreadLocal<Object[]> local = new ThreadLocal<>();

  // By thread ID, since the common pool's threads lose their thread-locals between tasks.
  private final Map<Long, Slot> slots = new ConcurrentHashMap<>();
  private final ContextStorage storage;
  private final boolean isMirror;
  private final int maxThreads;
  private final LongSupplier clock;
  private volatile Long refusedAt; // when a thread last got no slot; null if never
  private volatile boolean isThreadLocal = true;

  ThreadContexts(ContextStorage storage, int maxThreads, LongSupplier clock) {
    this.storage = storage;
    this.maxThreads = maxThreads;
    this.clock = clock;
    isMirror = storage != ContextStorage.defaultStorage();
  }

  /**
   * Must precede the first use of a context. Does nothing if applications share OpenTelemetry's
   * API, since a storage cannot be removed when one of them is undeployed. Idempotent.
   */
  public static void install() {
    ClassLoader ofApi = ContextStorage.class.getClassLoader();
    boolean isInJavaAgent = ofApi == null;
    if (isInJavaAgent || ofApi == ThreadContexts.class.getClassLoader()) {
      ContextStorage.addWrapper(ThreadContexts::wrap);
    }
  }

  /** The strict storage must stay outermost: it names its caller, and tests close it. */
  private static ContextStorage wrap(ContextStorage storage) {
    ThreadContexts ours = new ThreadContexts(storage, MAX_THREADS, System::nanoTime);
    boolean isStrict = storage instanceof AutoCloseable;
    return !isStrict && INSTALLED.compareAndSet(null, ours) ? ours : storage;
  }

  /** Null until a context is used, and permanently if that preceded {@link #install}. */
  static ThreadContexts installed() {
    return INSTALLED.get();
  }

  /**
   * Gives up if a framework has its own storage. That of Vert.x uses the default one on other
   * threads, and its tracer bypasses wrappers, so no attached context would reveal it.
   */
  void checkProviders() {
    if (isMirror
        && ServiceLoader.load(ContextStorageProvider.class, ContextStorage.class.getClassLoader())
            .stream()
            .anyMatch(each -> !each.type().getName().contains("opentelemetry.sdk.testing."))) {
      isThreadLocal = false;
    }
  }

  /** Whether contexts belong to threads. Once false, it stays so and the slots mean nothing. */
  boolean isThreadLocal() {
    return isThreadLocal;
  }

  /** Nanoseconds since a thread was last refused a slot. */
  long completeFor() {
    Long time = refusedAt;
    return time == null ? Long.MAX_VALUE : clock.getAsLong() - time;
  }

  Iterable<Slot> slots() {
    return slots.values();
  }

  void removeEndedThreads() {
    slots.values().removeIf(each -> each.liveThread() == null);
  }

  boolean isCrowded() {
    return slots.size() > maxThreads / 4;
  }

  @Override
  @SuppressWarnings("MustBeClosedChecker") // the caller closes it
  public Scope attach(Context context) {
    Scope mirrored = isMirror ? storage.attach(context) : Scope.noop();
    if (context == null || (isMirror && !reachesDefaultStorage(context))) {
      return mirrored;
    }
    Object[] cells = local.get();
    if (cells == null) {
      cells = new Object[HAS_SLOT + 1];
      local.set(cells);
    }
    Object previous = cells[CONTEXT];
    if (context == previous) {
      return mirrored;
    }
    if (cells[HAS_SLOT] == null) {
      register(cells);
    }
    switchTo(cells, context);
    return new Attachment(context, previous, mirrored);
  }

  /** Only the default storage is known to be thread-local. A wrapper may add values on the way. */
  private boolean reachesDefaultStorage(Context attached) {
    Context stored = ContextStorage.defaultStorage().current();
    if (isThreadLocal
        && stored != attached
        && (stored == null || Span.fromContext(stored) != Span.fromContext(attached))) {
      isThreadLocal = false;
    }
    return isThreadLocal;
  }

  private void register(Object[] cells) {
    if (slots.size() < maxThreads) {
      slots.put(Thread.currentThread().getId(), new Slot(cells));
      cells[HAS_SLOT] = true;
    } else {
      refusedAt = clock.getAsLong();
    }
  }

  private static void switchTo(Object[] cells, Object context) {
    cells[CONTEXT] = context;
    VarHandle.storeStoreFence();
    cells[MARK] = null;
  }

  @Override
  public Context current() {
    if (isMirror) {
      return storage.current();
    }
    Object[] cells = local.get();
    return cells == null ? null : (Context) cells[CONTEXT];
  }

  @Override
  public Context root() {
    return storage.root();
  }

  /** As in the default storage, closing has no effect while another context is current. */
  private final class Attachment implements Scope {
    private final Object previous;
    private final Scope mirrored;
    private Context context; // null once closed

    Attachment(Context context, Object previous, Scope mirrored) {
      this.context = context;
      this.previous = previous;
      this.mirrored = mirrored;
    }

    @Override
    public void close() {
      Object[] cells = local.get();
      if (context != null && cells != null && cells[CONTEXT] == context) {
        context = null;
        switchTo(cells, previous);
        // Virtual threads end faster than the sampler could remove their slots.
        if (previous == null && ThreadReader.isVirtual(Thread.currentThread())) {
          slots.remove(Thread.currentThread().getId());
          cells[HAS_SLOT] = null;
        }
      }
      mirrored.close();
    }
  }

  /**
   * A thread and its context. The thread clears the sampler's mark whenever it switches contexts.
   */
  static final class Slot extends WeakReference<Thread> {
    private final Object[] cells;

    private Slot(Object[] cells) {
      super(Thread.currentThread());
      this.cells = cells;
    }

    /** Null once it has ended. */
    Thread liveThread() {
      Thread thread = get();
      return thread != null && thread.isAlive() ? thread : null;
    }

    /** The ID of the current span, or null. */
    String spanId() {
      Context context = (Context) CELL.getVolatile(cells, CONTEXT);
      Span span = context == null ? null : Span.fromContextOrNull(context);
      return span == null ? null : span.getSpanContext().getSpanId();
    }

    void mark(String spanId) {
      CELL.setVolatile(cells, MARK, spanId);
    }

    /** Whether that span has been current ever since it was marked. */
    boolean hasStayedIn(String spanId) {
      return spanId.equals(spanId()) && spanId.equals(CELL.getVolatile(cells, MARK));
    }
  }
}
