package io.meshspan.agent.library;

import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasClassesNamed;

import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Instruments a library with a list of hooks, if the application's version has all that they need.
 * The advice calls one class, the module's root. The build lists the classes that the root needs,
 * which the agent injects beside the library, and the members of the library that they use.
 */
public abstract class LibraryModule extends InstrumentationModule {
  /**
   * The package of the instrumentation in an application. Concatenated, since the build relocates
   * names in constants of this jar.
   */
  protected static final String INSTRUMENTATION_PACKAGE =
      String.join(".", "io", "meshspan", "instrumentation", "");

  private static final Logger LOGGER = Logger.getLogger("io.meshspan.agent");

  /** A library may have several modules and class loaders, but gets each line only once. */
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private final Map<ClassLoader, Boolean> verdicts =
      Collections.synchronizedMap(new WeakHashMap<>());
  private final Library library;

  /**
   * What a module instruments.
   *
   * @param name the library's name in the log
   * @param markerClass a class that all versions have; without it, nothing is checked or logged
   * @param root the simple name of the class that the advice calls
   */
  public record Library(String name, String markerClass, String root) {}

  protected LibraryModule(Library library, String name, String... groups) {
    super(name, groups);
    this.library = library;
  }

  /** The methods to instrument. */
  protected abstract List<Hook> hooks();

  /** Says why the library's version is not supported, whatever its classes have. */
  protected Optional<String> versionProblem(ClassLoader loader) {
    return Optional.empty();
  }

  /** Says why the library of a class loader cannot be instrumented. */
  public final Optional<String> problem(ClassLoader loader) {
    try {
      return versionProblem(loader)
          .or(
              () ->
                  new LibraryCheck(loader)
                      .firstMissing(hooks(), lines("references"))
                      .map(missing -> "this version lacks " + missing));
    } catch (RuntimeException e) {
      return Optional.of("its classes cannot be read (" + e + ")");
    }
  }

  @Override
  public final ElementMatcher.Junction<ClassLoader> classLoaderMatcher() {
    return hasClassesNamed(library.markerClass()).and(this::fits);
  }

  private boolean fits(ClassLoader loader) {
    Boolean verdict = verdicts.get(loader);
    if (verdict == null) { // outside the lock, since a class loader has locks of its own
      Optional<String> problem = problem(loader);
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
  public final List<TypeInstrumentation> typeInstrumentations() {
    Map<String, List<Hook>> byClass = new LinkedHashMap<>();
    for (Hook hook : hooks()) {
      byClass.computeIfAbsent(hook.className(), any -> new ArrayList<>()).add(hook);
    }
    return byClass.values().stream().<TypeInstrumentation>map(HooksOfClass::new).toList();
  }

  @Override
  public final List<String> getAdditionalHelperClassNames() {
    return lines("helpers");
  }

  @Override
  public final boolean isHelperClass(String name) {
    return name.startsWith("io.meshspan.agent.");
  }

  private List<String> lines(String list) {
    String name = "/META-INF/meshspan/" + library.root() + "." + list;
    try (InputStream content = LibraryModule.class.getResourceAsStream(name)) {
      if (content == null) {
        throw new IllegalStateException("missing in the extension's jar: " + name);
      }
      return new String(content.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record HooksOfClass(List<Hook> hooks) implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      return hooks.get(0).typeMatcher();
    }

    @Override
    public void transform(TypeTransformer type) {
      hooks.forEach(hook -> type.applyAdviceToMethod(hook::matches, hook.advice().getName()));
    }
  }
}
