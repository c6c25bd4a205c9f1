package io.meshspan.codegen.python;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One module of string constants. An {@code Enum} would not be a valid value of an attribute. */
public final class PythonNames {
  private static final String HEAD =
      """
      # Generated from each family's YAML file.
      # %s
      \"""Names of Meshspan's spans, events and attributes, and the values of its enumerations.\"""

      from typing import Final
      """
          .formatted(GeneratedFile.NOTICE);

  private record Constant(String value, String description) {}

  private PythonNames() {}

  /**
   * Generates the module.
   *
   * @throws IllegalArgumentException if two names would be the same in Python
   */
  public static GeneratedFile of(Registry registry) {
    StringBuilder text = new StringBuilder(HEAD);
    addClass(text, "Spans", registry.spans().stream().map(PythonNames::constant));
    addClass(
        text,
        "Events",
        registry.families().stream()
            .flatMap(family -> family.events().stream())
            .map(each -> new Constant(each.name(), each.text().brief())));
    addClass(text, "Attributes", registry.attributes().stream().map(PythonNames::constant));
    for (AttributeDefinition each : registry.attributes()) {
      if (each.type() instanceof AttributeType.Enumeration values) {
        addClass(
            text,
            className(each.name()),
            values.members().stream().map(it -> new Constant(it.value(), it.brief())));
      }
    }
    return new GeneratedFile("meshspan_names.py", text.toString());
  }

  private static Constant constant(SpanDefinition span) {
    List<String> required = span.required().stream().map(it -> it.attribute().name()).toList();
    String kinds = span.kinds().stream().map(Enum::name).collect(Collectors.joining(" or "));
    return new Constant(
        span.name(),
        (span.text().brief() + " Kind: " + kinds + ".")
            + (required.isEmpty() ? "" : " Required: " + String.join(", ", required) + "."));
  }

  private static Constant constant(AttributeDefinition attribute) {
    String type =
        attribute.type() instanceof AttributeType.Enumeration
            ? className(attribute.name())
            : attribute.type().word();
    String unit = attribute.unit().isEmpty() ? "" : " Unit: " + attribute.unit() + ".";
    return new Constant(attribute.name(), attribute.brief() + " Type: " + type + "." + unit);
  }

  private static void addClass(StringBuilder text, String name, Stream<Constant> constants) {
    text.append("\n\nclass ").append(name).append(':');
    Map<String, String> taken = new HashMap<>();
    for (Constant each : constants.toList()) {
      String constant =
          each.value()
              .toUpperCase(Locale.ROOT)
              .replaceAll("\\W", "_")
              .replaceFirst("^(?=\\d)", "_");
      String other = taken.put(constant, each.value());
      if (other != null) {
        throw new IllegalArgumentException(
            other + " and " + each.value() + " would both be " + constant + "; rename one");
      }
      text.append("\n    " + constant + ": Final = " + quoted(each.value()) + "\n");
      text.append("    \"\"" + quoted(each.description()) + "\"\"\n");
    }
  }

  /** For example {@code RaftRole} for {@code raft.role}. */
  private static String className(String attribute) {
    return Stream.of(attribute.split("[._]+", 0))
        .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
        .collect(Collectors.joining());
  }

  private static String quoted(String text) {
    return '"' + text.replaceAll("[\\\\\"]", "\\\\$0").replaceAll("\\p{Cntrl}", " ") + '"';
  }
}
