package io.meshspan.agent.library;

import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasSuperType;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.List;
import java.util.stream.Collectors;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * A method of a library, and the advice that is inlined into it.
 *
 * @param signature the name and the simple names of the parameter types, such as {@code
 *     send(Message,long)}; a constructor is named {@code <init>}
 * @param fields the fields of the class that the advice reads
 */
public record Hook(
    String className, String signature, Class<?> advice, List<String> fields, Target target) {

  /** The classes that a hook applies to. */
  public enum Target {
    /** The named class. Without this method, the library is not instrumented. */
    REQUIRED,
    /** The named class, if it exists and has the method. */
    OPTIONAL,
    /** The named type and all its subtypes, except those of Meshspan's own libraries. */
    SUBTYPES
  }

  public static Hook required(
      String className, String signature, Class<?> advice, String... fields) {
    return new Hook(className, signature, advice, List.of(fields), Target.REQUIRED);
  }

  public static Hook optional(String className, String signature, Class<?> advice) {
    return new Hook(className, signature, advice, List.of(), Target.OPTIONAL);
  }

  public static Hook inSubtypes(String className, String signature, Class<?> advice) {
    return new Hook(className, signature, advice, List.of(), Target.SUBTYPES);
  }

  ElementMatcher<TypeDescription> typeMatcher() {
    if (target != Target.SUBTYPES) {
      return named(className);
    }
    return hasSuperType(named(className))
        .and(type -> !type.getName().startsWith(LibraryModule.INSTRUMENTATION_PACKAGE));
  }

  boolean matches(MethodDescription method) {
    String name = method.getInternalName();
    return signature.startsWith(name)
        && !method.isBridge()
        && signature.equals(
            method.getParameters().asTypeList().asErasures().stream()
                .map(type -> type.getName().replaceFirst(".*[.$]", ""))
                .collect(Collectors.joining(",", name + "(", ")")));
  }
}
