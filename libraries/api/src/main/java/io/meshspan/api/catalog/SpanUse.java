package io.meshspan.api.catalog;

import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps the parameters of a method with {@code @Traced} to span attributes. The annotation processor
 * and the instrumentation at run time share these rules, so they do not use reflection.
 *
 * @param span the span; its family is empty if no family declares it
 * @param attributes the attribute of each annotated parameter, in order; its setter is empty if the
 *     span does not declare it
 */
public record SpanUse(SpanDescription span, List<AttributeDescription> attributes) {
  /** Names that differ by more characters are different words. */
  private static final int MAX_TYPO_EDITS = 2;

  public SpanUse {
    attributes = List.copyOf(attributes);
  }

  /**
   * A parameter with an attribute's value.
   *
   * @param attribute the attribute's name, for example {@code raft.term}; empty if the parameter
   *     has the name of the attribute's setter
   * @param name the parameter's name; empty if unknown
   * @param type its type
   */
  public record Parameter(String attribute, String name, Type type) {}

  /**
   * A Java type.
   *
   * @param shape the values that it supports
   * @param name its name; for an enum the qualified name
   */
  public record Type(Shape shape, String name) {}

  /** The values that a Java type supports. */
  public enum Shape {
    /** {@code CharSequence} and its subtypes. */
    TEXT,
    /** An integer, boxed or not. */
    WHOLE,
    /** {@code float} or {@code double}, boxed or not. */
    REAL,
    /** {@code boolean}. */
    TRUTH,
    /** {@code Boolean}, which may be null. */
    BOXED_TRUTH,
    /** {@code Iterable} of strings, or {@code String[]}. */
    TEXTS,
    /** An enum. */
    ENUM,
    /** Anything else. */
    OTHER,
    /** {@code long[]}. */
    LONGS
  }

  /** Resolves the enums of the typed API. */
  @FunctionalInterface
  public interface EnumTypes {
    /** The qualified name of an enumerated attribute's Java type. */
    String of(SpanDescription span, AttributeDescription attribute);
  }

  /**
   * An error in the annotations.
   *
   * @param parameter the index of the parameter, from 0; or {@link #METHOD}
   * @param message what is wrong, and how to correct it
   */
  public record Problem(int parameter, String message) {
    /** The error concerns the method itself. */
    public static final int METHOD = -1;
  }

  /**
   * Checks the annotations of a method.
   *
   * @param spanName the span's name
   * @param parameters the annotated parameters
   * @param enumTypes the enums of the typed API
   * @param problems receives the errors
   * @return empty if there are errors
   */
  public static Optional<SpanUse> check(
      String spanName, List<Parameter> parameters, EnumTypes enumTypes, List<Problem> problems) {
    return check(spanName, Optional.empty(), parameters, enumTypes, problems);
  }

  /**
   * Checks the annotations of a method. A name with the prefix of a family must be one of its
   * spans; any other name is a plain span.
   *
   * @param own the application's family with the prefix of this name, if it has one
   */
  public static Optional<SpanUse> check(
      String spanName,
      Optional<OwnFamily> own,
      List<Parameter> parameters,
      EnumTypes enumTypes,
      List<Problem> problems) {
    List<SpanDescription> known = own.map(OwnFamily::spans).orElseGet(SpanCatalog::spans);
    boolean isPlain =
        !spanName.isBlank()
            && known.stream().noneMatch(each -> each.family().equals(namespaceOf(spanName)));
    Optional<SpanDescription> span =
        isPlain
            ? Optional.of(plain(spanName))
            : known.stream().filter(each -> each.name().equals(spanName)).findFirst();
    if (span.isEmpty()) {
      List<String> names = known.stream().map(SpanDescription::name).toList();
      problems.add(
          new Problem(
              Problem.METHOD,
              "there is no span \"" + spanName + "\"" + suggestion(spanName, names)));
      return Optional.empty();
    }
    int before = problems.size();
    EnumTypes enums =
        own.isPresent() ? (any, attribute) -> own.get().enumType(attribute) : enumTypes;
    List<AttributeDescription> attributes =
        new Checker(span.get(), enums, problems).attributesOf(parameters);
    return problems.size() == before
        ? Optional.of(new SpanUse(span.get(), attributes))
        : Optional.empty();
  }

  /** Returns the text before the first dot, or "". */
  static String namespaceOf(String name) {
    return name.substring(0, Math.max(0, name.indexOf('.')));
  }

  private static SpanDescription plain(String name) {
    return new SpanDescription(
        name, "", "", "", "", List.of(SpanKind.INTERNAL), List.of(), List.of(), List.of());
  }

  /** Returns the built-in span whose name this plain span nearly has. */
  public Optional<String> similarSpan() {
    return span.family().isEmpty()
        ? NearestName.to(
            span.name(),
            SpanCatalog.spans().stream().map(SpanDescription::name).toList(),
            MAX_TYPO_EDITS)
        : Optional.empty();
  }

  private static String suggestion(String wrong, List<String> names) {
    return NearestName.to(wrong, names)
        .map(name -> "; did you mean \"" + name + "\"?")
        .orElse("; the names are in the reference");
  }

  private static final class Checker {
    private final SpanDescription span;
    private final EnumTypes enumTypes;
    private final List<Problem> problems;

    Checker(SpanDescription span, EnumTypes enumTypes, List<Problem> problems) {
      this.span = span;
      this.enumTypes = enumTypes;
      this.problems = problems;
    }

    List<AttributeDescription> attributesOf(List<Parameter> parameters) {
      List<AttributeDescription> attributes = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      for (int i = 0; i < parameters.size(); i++) {
        Optional<AttributeDescription> found = find(parameters.get(i), i);
        if (found.isPresent()) {
          if (!found.get().setter().isEmpty()) {
            checkType(found.get(), parameters.get(i).type(), i);
          }
          if (!seen.add(found.get().key())) {
            add(i, found.get().key() + " is given twice; remove one of them");
          }
          attributes.add(found.get());
        }
      }
      for (AttributeDescription required : span.required()) {
        if (!seen.contains(required.key())) {
          add(
              Problem.METHOD,
              span.name()
                  + " needs "
                  + required.key()
                  + "; annotate the parameter that holds it with @SpanAttribute(\""
                  + required.key()
                  + "\")");
        }
      }
      return attributes;
    }

    private Optional<AttributeDescription> find(Parameter parameter, int index) {
      boolean isNamed = !parameter.attribute().isEmpty();
      if (!isNamed && parameter.name().isEmpty()) {
        add(index, "a parameter's name is not known; write @SpanAttribute(\"…\")");
        return Optional.empty();
      }
      String requested = isNamed ? parameter.attribute() : parameter.name();
      Optional<AttributeDescription> found =
          all().filter(a -> (isNamed ? a.key() : a.setter()).equals(requested)).findFirst();
      if (found.isEmpty() && (span.family().isEmpty() || (isNamed && isUnrelated(requested)))) {
        return Optional.of(
            AttributeDescription.of(requested, typeOf(parameter.type().shape()), "", List.of()));
      }
      if (found.isEmpty()) {
        List<String> names =
            all().map(isNamed ? AttributeDescription::key : AttributeDescription::setter).toList();
        add(
            index,
            span.name() + " has no attribute \"" + requested + "\"" + suggestion(requested, names));
      }
      return found;
    }

    /** Whether a key is the application's own, rather than a mistyped one of the span. */
    private boolean isUnrelated(String key) {
      return !namespaceOf(key).equals(span.family())
          && all().noneMatch(each -> each.setter().equals(key))
          && NearestName.to(key, all().map(AttributeDescription::key).toList(), MAX_TYPO_EDITS)
              .isEmpty();
    }

    private static ValueType typeOf(Shape shape) {
      return switch (shape) {
        case WHOLE -> ValueType.LONG;
        case REAL -> ValueType.DOUBLE;
        case TRUTH, BOXED_TRUTH -> ValueType.BOOLEAN;
        case TEXTS -> ValueType.STRING_LIST;
        case LONGS -> ValueType.LONG_LIST;
        case TEXT, ENUM, OTHER -> ValueType.STRING;
      };
    }

    private void checkType(AttributeDescription attribute, Type type, int index) {
      boolean isRequired = span.required().contains(attribute);
      Shape shape = type.shape();
      String expected;
      boolean fits;
      switch (attribute.type()) {
        case STRING -> {
          expected = "a String";
          fits = shape == Shape.TEXT;
        }
        case LONG -> {
          expected = "a long";
          fits = shape == Shape.WHOLE;
        }
        case DOUBLE -> {
          expected = "a double";
          fits = shape == Shape.REAL || shape == Shape.WHOLE;
        }
        case BOOLEAN -> {
          expected = "a boolean";
          fits = shape == Shape.TRUTH || (shape == Shape.BOXED_TRUTH && !isRequired);
        }
        case LONG_LIST -> {
          expected = "a long[]";
          fits = shape == Shape.LONGS;
        }
        case STRING_LIST -> {
          expected = "an Iterable<String>";
          fits = shape == Shape.TEXTS;
        }
        default -> {
          expected = "a " + enumTypes.of(span, attribute);
          fits = shape == Shape.ENUM && type.name().equals(enumTypes.of(span, attribute));
        }
      }
      if (!fits) {
        add(
            index,
            attribute.key() + " is " + expected + ", not a " + type.name() + "; change the type");
      }
    }

    private Stream<AttributeDescription> all() {
      return Stream.concat(span.required().stream(), span.optional().stream());
    }

    private void add(int parameter, String message) {
      problems.add(new Problem(parameter, message));
    }
  }

  /** The messages, one per line. */
  public static String describe(List<Problem> problems) {
    return problems.stream().map(Problem::message).collect(Collectors.joining("\n"));
  }
}
