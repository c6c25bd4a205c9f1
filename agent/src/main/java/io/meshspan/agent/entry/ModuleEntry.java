package io.meshspan.agent.entry;

import io.opentelemetry.javaagent.extension.instrumentation.HelperResourceBuilder;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import java.util.Collections;
import java.util.List;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Entry point for an instrumentation module. The build generates a subclass for each library, and
 * lists it as a service. A module's methods take effect only if this class forwards them.
 */
public abstract class ModuleEntry extends InstrumentationModule {
  private final InstrumentationModule module;

  /** For the generated subclasses. The argument names an implementation of {@code LibraryHooks}. */
  ModuleEntry(String hooksClass) {
    this(create("io.meshspan.agent.library.LibraryModule", hooksClass));
  }

  private ModuleEntry(InstrumentationModule module) {
    super(
        module.instrumentationName(),
        module.instrumentationNames().stream().skip(1).toArray(String[]::new));
    this.module = module;
  }

  private static InstrumentationModule create(String className, String... arguments) {
    return Delegates.create(InstrumentationModule.class, className, arguments)
        .orElseGet(EmptyModule::new);
  }

  /** Entry point for {@code TracedModule}. */
  public static final class Traced extends ModuleEntry {
    /** For the service loader. */
    public Traced() {
      super(create("io.meshspan.agent.traced.TracedModule"));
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
