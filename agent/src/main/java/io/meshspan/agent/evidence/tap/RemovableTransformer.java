package io.meshspan.agent.evidence.tap;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.ref.WeakReference;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A transformer whose changes can all be undone. The JVM lists a class only some time after its
 * transformation, and a retransformation in between would miss it. Thread-safe.
 */
public abstract class RemovableTransformer implements ClassFileTransformer {
  /** A loader that hangs must not hold up the JVM's attach thread, which also serves jcmd. */
  private static final long LOADING_LIMIT_MILLIS = 5_000;

  private final ClassLoader platform = ClassLoader.getPlatformClassLoader();
  private final List<Map.Entry<String, WeakReference<ClassLoader>>> changed = new ArrayList<>();
  private boolean isRemoved;

  /** Returns the changed class file; null to leave the class alone. */
  protected abstract byte[] weave(ClassLoader loader, String className, byte[] bytes);

  @Override
  public final byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    if (name == null) {
      return null;
    }
    String className = name.replace('/', '.');
    byte[] woven = weave(loader, className, bytes);
    return woven == null || redefined != null || admit(loader, className) ? woven : null;
  }

  private synchronized boolean admit(ClassLoader loader, String className) {
    for (var each = changed.iterator(); each.hasNext(); ) {
      if (each.next().getValue().refersTo(null)) {
        each.remove();
      }
    }
    changed.add(Map.entry(className, new WeakReference<>(loader == null ? platform : loader)));
    return !isRemoved;
  }

  /** Changes no more classes, and waits until the JVM lists all that it has changed. */
  public final void removeFrom(Instrumentation instrumentation) {
    instrumentation.removeTransformer(this);
    var classes = close();
    Thread waiter = new Thread(null, () -> awaitDefinitions(classes), "meshspan-detach", 0, false);
    waiter.setDaemon(true);
    try {
      waiter.start();
      waiter.join(LOADING_LIMIT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError e) {
      // The process is at its limit of threads. The loaded classes must still be restored.
    }
  }

  private static void awaitDefinitions(
      List<Map.Entry<String, WeakReference<ClassLoader>>> classes) {
    for (var each : classes) {
      try {
        Class.forName(each.getKey(), false, each.getValue().get());
      } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
        // It was never defined, or its loader is gone.
      }
    }
  }

  private synchronized List<Map.Entry<String, WeakReference<ClassLoader>>> close() {
    isRemoved = true;
    return List.copyOf(changed);
  }
}
