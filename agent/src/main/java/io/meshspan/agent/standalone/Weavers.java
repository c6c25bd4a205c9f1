package io.meshspan.agent.standalone;

import io.meshspan.agent.boot.AgentLoader;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.lang.ref.WeakReference;

/** Creates weavers in a class loader that is unloaded, with Byte Buddy, once none is in use. */
final class Weavers {
  private final AgentLoader runtime;
  private WeakReference<ClassLoader> loader = new WeakReference<>(null);

  Weavers(AgentLoader runtime) {
    this.runtime = runtime;
  }

  Weaver create(LibraryHooks library, ClassLoader application, String installation) {
    try {
      return loader()
          .loadClass("io.meshspan.agent.weave.AdviceWeaver")
          .asSubclass(Weaver.class)
          .getConstructor(LibraryHooks.class, ClassLoader.class, String.class)
          .newInstance(library, application, installation);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Byte Buddy cannot be loaded", e);
    }
  }

  private synchronized ClassLoader loader() {
    ClassLoader current = loader.get();
    if (current == null) {
      current = new AgentLoader(runtime, AgentLoader.WEAVER);
      loader = new WeakReference<>(current);
    }
    return current;
  }
}
