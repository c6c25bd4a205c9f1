package io.meshspan.agent.entry;

import io.opentelemetry.javaagent.extension.instrumentation.HelperResourceBuilder;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import java.util.Collections;
import java.util.List;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Entry point for an instrumentation module. To add a module, add a subclass here and list it in
 * {@code META-INF/services}. A module's methods take effect only if this class forwards them.
 */
public abstract class ModuleEntry extends InstrumentationModule {
  private final InstrumentationModule module;

  private ModuleEntry(String className) {
    this(Delegates.create(InstrumentationModule.class, className).orElseGet(EmptyModule::new));
  }

  private ModuleEntry(InstrumentationModule module) {
    super(
        module.instrumentationName(),
        module.instrumentationNames().stream().skip(1).toArray(String[]::new));
    this.module = module;
  }

  /** Entry point for {@code Modules.RatisServer}. */
  public static final class RatisServer extends ModuleEntry {
    /** For the service loader. */
    public RatisServer() {
      super("io.meshspan.agent.library.Modules$RatisServer");
    }
  }

  /** Entry point for {@code Modules.RatisClient}. */
  public static final class RatisClient extends ModuleEntry {
    /** For the service loader. */
    public RatisClient() {
      super("io.meshspan.agent.library.Modules$RatisClient");
    }
  }

  /** Entry point for {@code Modules.RatisEnvelope}. */
  public static final class RatisEnvelope extends ModuleEntry {
    /** For the service loader. */
    public RatisEnvelope() {
      super("io.meshspan.agent.library.Modules$RatisEnvelope");
    }
  }

  /** Entry point for {@code Modules.Kafka}. */
  public static final class Kafka extends ModuleEntry {
    /** For the service loader. */
    public Kafka() {
      super("io.meshspan.agent.library.Modules$Kafka");
    }
  }

  /** Entry point for {@code Modules.ZooKeeper}. */
  public static final class ZooKeeper extends ModuleEntry {
    /** For the service loader. */
    public ZooKeeper() {
      super("io.meshspan.agent.library.Modules$ZooKeeper");
    }
  }

  /** Entry point for {@code Modules.Pekko}. */
  public static final class Pekko extends ModuleEntry {
    /** For the service loader. */
    public Pekko() {
      super("io.meshspan.agent.library.Modules$Pekko");
    }
  }

  /** Entry point for {@code TracedModule}. */
  public static final class Traced extends ModuleEntry {
    /** For the service loader. */
    public Traced() {
      super("io.meshspan.agent.traced.TracedModule");
    }
  }

  @Override
  public final List<TypeInstrumentation> typeInstrumentations() {
    return module.typeInstrumentations();
  }

  @Override
  public final ElementMatcher.Junction<ClassLoader> classLoaderMatcher() {
    return module.classLoaderMatcher();
  }

  @Override
  public final List<String> getAdditionalHelperClassNames() {
    return module.getAdditionalHelperClassNames();
  }

  @Override
  public final boolean isHelperClass(String name) {
    return module.isHelperClass(name);
  }

  @Override
  public final void registerHelperResources(HelperResourceBuilder resources) {
    module.registerHelperResources(resources);
  }

  @Override
  public final int order() {
    return module.order();
  }

  /** Replaces a module on a JVM that is too old. */
  private static final class EmptyModule extends InstrumentationModule {
    EmptyModule() {
      super("meshspan");
    }

    @Override
    public List<TypeInstrumentation> typeInstrumentations() {
      return Collections.emptyList();
    }
  }
}
