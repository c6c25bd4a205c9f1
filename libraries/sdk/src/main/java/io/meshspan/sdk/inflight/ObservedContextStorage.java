package io.meshspan.sdk.inflight;

import io.meshspan.api.core.WatchedContexts;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The process's context storage, observed by a {@link ScopeLeakDetector}. Without effect if the
 * storage was used before the SDK was started: OpenTelemetry then ignores wrappers. Also without
 * effect if OpenTelemetry's API is in another class loader: a wrapper cannot be removed, and would
 * keep an undeployed application alive.
 */
final class ObservedContextStorage implements WatchedContexts {
  private static final AtomicBoolean IS_ADDED = new AtomicBoolean();

  // Static, since asking for the storage would make OpenTelemetry ignore later wrappers.
  private static final AtomicReference<ScopeLeakDetector> DETECTOR = new AtomicReference<>();

  private final ContextStorage storage;

  private ObservedContextStorage(ContextStorage storage) {
    this.storage = storage;
  }

  static void observe(ScopeLeakDetector detector) {
    if (ContextStorage.class.getClassLoader() != ObservedContextStorage.class.getClassLoader()) {
      return;
    }
    DETECTOR.set(detector);
    if (!IS_ADDED.getAndSet(true)) {
      // The strict storage finds leaks itself, and must stay outermost for that.
      ContextStorage.addWrapper(
          other -> other instanceof AutoCloseable ? other : new ObservedContextStorage(other));
    }
  }

  static void stopObserving(ScopeLeakDetector detector) {
    DETECTOR.compareAndSet(detector, null);
  }

  @Override
  public Scope attach(Context toAttach) {
    Scope scope = storage.attach(toAttach);
    ScopeLeakDetector current = DETECTOR.get();
    return current == null || !current.hasBudget() ? scope : current.watch(scope, toAttach);
  }

  @Override
  public ContextStorage beneath() {
    return storage;
  }

  @Override
  public Context current() {
    return storage.current();
  }

  @Override
  public Context root() {
    return storage.root();
  }
}
