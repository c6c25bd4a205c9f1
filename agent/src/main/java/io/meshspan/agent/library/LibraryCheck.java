package io.meshspan.agent.library;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.bytebuddy.description.ByteCodeElement;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/**
 * Looks up what a module needs in the class files of a class loader. Loads no class, so it is safe
 * while a class is being loaded.
 */
final class LibraryCheck {
  private final TypePool types;

  LibraryCheck(ClassLoader loader) {
    types = TypePool.Default.WithLazyResolution.of(ClassFileLocator.ForClassLoader.of(loader));
  }

  /**
   * The first class, method or field that is missing.
   *
   * @param references lines of {@code class}, or {@code class member descriptor}
   */
  Optional<String> firstMissing(List<Hook> hooks, List<String> references) {
    return Stream.concat(
            hooks.stream()
                .filter(hook -> hook.target() == Hook.Target.REQUIRED)
                .flatMap(hook -> missingOf(hook).stream()),
            references.stream().flatMap(line -> missingOf(line.split(" ", -1)).stream()))
        .findFirst();
  }

  private Optional<String> missingOf(Hook hook) {
    TypePool.Resolution type = types.describe(hook.className());
    if (!type.isResolved()) {
      return Optional.of(hook.className());
    }
    if (type.resolve().getDeclaredMethods().stream().noneMatch(hook::matches)) {
      return Optional.of(hook.className() + "." + hook.signature());
    }
    return hook.fields().stream()
        .filter(field -> type.resolve().getDeclaredFields().filter(named(field)).isEmpty())
        .map(field -> hook.className() + "." + field)
        .findFirst();
  }

  private Optional<String> missingOf(String[] reference) {
    TypePool.Resolution type = types.describe(reference[0]);
    if (!type.isResolved()) {
      return Optional.of(reference[0]);
    }
    return reference.length == 1 || has(type.resolve(), reference[1], reference[2])
        ? Optional.empty()
        : Optional.of(reference[0] + "." + reference[1]);
  }

  /** Searches the supertypes too, as the JVM does. */
  private static boolean has(TypeDescription type, String name, String descriptor) {
    if (Stream.<ByteCodeElement>concat(
            type.getDeclaredMethods().stream(), type.getDeclaredFields().stream())
        .anyMatch(
            member ->
                member.getInternalName().equals(name)
                    && member.getDescriptor().equals(descriptor))) {
      return true;
    }
    return !name.equals(MethodDescription.CONSTRUCTOR_INTERNAL_NAME)
        && Stream.concat(Stream.ofNullable(type.getSuperClass()), type.getInterfaces().stream())
            .anyMatch(supertype -> has(supertype.asErasure(), name, descriptor));
  }
}
