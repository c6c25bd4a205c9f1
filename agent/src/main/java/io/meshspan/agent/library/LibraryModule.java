package io.meshspan.agent.library;

import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasClassesNamed;
import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasSuperType;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.meshspan.agent.weave.BuildLists;
import io.meshspan.agent.weave.LibraryCheck;
import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Instruments a library with a list of hooks, if the application's version has all that they need.
 * The advice calls one class, the module's root. The build lists the classes that the root needs,
 * which the agent injects beside the library, and the members of the library that they use.
 */
public final class LibraryModule extends InstrumentationModule {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.agent");

  /** A library may have several modules and class loaders, but gets each line only once. */
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private final Map<ClassLoader, Boolean> verdicts =
      Collections.synchronizedMap(new WeakHashMap<>());
  private final LibraryHooks library;

  /** For the entry class, which calls it by reflection. */
  public LibraryModule(String hooksClass) throws ReflectiveOperationException {
    this(Class.forName(hooksClass).asSubclass(LibraryHooks.class).getConstructor().newInstance());
  }

  private LibraryModule(LibraryHooks library) {
    super(
        library.instrumentationNames().get(0),
        Stream.concat(library.instrumentationNames().stream().skip(1), Stream.of("meshspan"))
            .toArray(String[]::new));
    this.library = library;
  }

  @Override
  public ElementMatcher.Junction<ClassLoader> classLoaderMatcher() {
    return hasClassesNamed(library.markerClass()).and(this::fits);
  }

  private boolean fits(ClassLoader loader) {
    Boolean verdict = verdicts.get(loader);
    if (verdict == null) { // outside the lock, since a class loader has locks of its own
      Optional<String> problem = new LibraryCheck(loader).problem(library);
      verdict = problem.isEmpty();
      verdicts.put(loader, verdict);
      if (REPORTED.add(library.name() + verdict)) {
        if (verdict) {
          LOGGER.info("Meshspan traces " + library.name() + ".");
        } else {
          LOGGER.warning(
              library.name() + " is not traced and runs unchanged: " + problem.get() + ".");
        }
      }
    }
    return verdict;
  }

  @Override
  public List<TypeInstrumentation> typeInstrumentations() {
    Map<String, List<Hook>> byClass = new LinkedHashMap<>();
    for (Hook hook : library.hooks()) {
      byClass.computeIfAbsent(hook.className(), any -> new ArrayList<>()).add(hook);
    }
    return byClass.values().stream().<TypeInstrumentation>map(HooksOfClass::new).toList();
  }

  @Override
  public List<String> getAdditionalHelperClassNames() {
    return BuildLists.helpers(library);
  }

  @Override
  public boolean isHelperClass(String name) {
    return name.startsWith("io.meshspan.agent.");
  }

  private record HooksOfClass(List<Hook> hooks) implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      Hook hook = hooks.get(0);
      if (hook.target() != Hook.Target.SUBTYPES) {
        return named(hook.className());
      }
      return hasSuperType(named(hook.className()))
          .and(type -> !type.getName().startsWith(Hook.INSTRUMENTATION_PACKAGE));
    }

    @Override
    public void transform(TypeTransformer type) {
      hooks.forEach(
          hook ->
              type.applyAdviceToMethod(
                  method -> LibraryCheck.matches(hook, method), hook.advice().getName()));
    }
  }
}
