package io.meshspan.agent.standalone;

import io.meshspan.agent.boot.AgentLoader;
import io.meshspan.agent.evidence.tap.RemovableTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Level;

/** Shows each class that is loaded to a listener, and then to the installations. Thread-safe. */
final class HookTransformer extends RemovableTransformer {
  private final Instrumentation instrumentation;
  private final Listener listener;
  private final LoaderBound<Installation> installations = new LoaderBound<>();
  private final ClassLoader platform = ClassLoader.getPlatformClassLoader();
  private volatile boolean mayHaveMissed;
  private volatile boolean hasFailed;

  /** Is told of a class of the application before it is defined. */
  interface Listener {
    void onClass(ClassLoader loader, String className);
  }

  HookTransformer(Instrumentation instrumentation, Listener listener) {
    this.instrumentation = instrumentation;
    this.listener = listener;
  }

  void add(ClassLoader application, Installation installation) {
    installations.add(application, installation);
    mayHaveMissed = true;
  }

  List<Installation> installations() {
    return installations.values();
  }

  @Override
  protected byte[] weave(ClassLoader loader, String className, byte[] bytes) {
    if (loader == null || loader == platform || loader instanceof AgentLoader) {
      return null;
    }
    try {
      listener.onClass(loader, className);
      byte[] result = null;
      for (Installation installation : installations()) {
        byte[] woven = installation.transform(loader, className, result == null ? bytes : result);
        result = woven == null ? result : woven;
      }
      return result;
    } catch (RuntimeException | Error e) {
      if (!hasFailed) {
        hasFailed = true;
        AgentLogger.AGENT.log(
            Level.WARNING,
            className + " runs without hooks, so spans may be missing. This is logged once.",
            e);
      }
      return null;
    }
  }

  /**
   * Adds hooks to the classes that were loaded before their installation. Must not be called by a
   * transformer.
   */
  void catchUp() throws UnmodifiableClassException {
    if (mayHaveMissed) {
      List<Installation> all = installations();
      // A subtype is shown before its supertype, and may be defined long after it.
      mayHaveMissed = all.stream().anyMatch(Installation::hooksSubtypes);
      retransform(type -> all.stream().anyMatch(each -> each.claimMissed(type)));
    }
  }

  /** Removes this transformer, and gives all classes their original bytecode. */
  void restore() throws UnmodifiableClassException {
    removeFrom(instrumentation);
    List<Installation> all = installations();
    retransform(type -> all.stream().anyMatch(each -> each.appliesTo(type)));
    installations.clear();
  }

  private void retransform(Predicate<Class<?>> filter) throws UnmodifiableClassException {
    List<Class<?>> classes = new ArrayList<>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      if (type.getClassLoader() != null
          && filter.test(type)
          && instrumentation.isModifiableClass(type)) {
        classes.add(type);
      }
    }
    if (!classes.isEmpty()) { // in one step, which changes all of them or none
      instrumentation.retransformClasses(classes.toArray(new Class<?>[0]));
    }
  }
}
