package io.meshspan.instrumentation.common.hooks;

import java.util.List;

/**
 * A method of a library, and the advice that is inlined into it.
 *
 * @param signature the name and the simple names of the parameter types, such as {@code
 *     send(Message,long)}; a trailing {@code ..} matches any further parameters, and a constructor
 *     is named {@code <init>}
 * @param fields the fields of the class that the advice reads
 */
public record Hook(
    String className, String signature, Class<?> advice, List<String> fields, Target target) {

  /**
   * The package of Meshspan's libraries in an application. It is joined at run time because the
   * extension's build relocates package names in string constants.
   */
  public static final String INSTRUMENTATION_PACKAGE =
      String.join(".", "io", "meshspan", "instrumentation", "");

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

  /** Whether a method has this signature, given the simple names of its parameter types. */
  public boolean matches(String name, List<String> parameterTypes) {
    String actual = name + "(" + String.join(",", parameterTypes);
    return signature.endsWith("..)")
        ? (actual + ",").startsWith(signature.substring(0, signature.length() - "..)".length()))
        : signature.equals(actual + ")");
  }
}
