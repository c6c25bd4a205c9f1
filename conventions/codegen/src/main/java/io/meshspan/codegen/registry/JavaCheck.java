package io.meshspan.codegen.registry;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks that a family's Java names neither collide nor are reserved. */
final class JavaCheck {
  private final Problems problems;
  private final FamilyDefinition family;
  private final Map<String, Location> types = new HashMap<>();

  JavaCheck(Problems problems, FamilyDefinition family) {
    this.problems = problems;
    this.family = family;
  }

  void check() {
    for (String suffix : List.of("Spans", "Attributes", "Metrics")) {
      types.put(JavaWords.pascal(family.id()) + suffix, family.at());
    }
    for (AttributeDefinition attribute : family.attributes()) {
      if (attribute.type() instanceof AttributeType.Enumeration enumeration) {
        type(enumeration.javaName(), attribute.at());
      }
    }
    Set<String> methods = new HashSet<>();
    for (SpanDefinition span : family.spans()) {
      type(JavaWords.pascal(span.javaName()) + "Span", span.at());
      // Case-insensitive file systems cannot hold two classes whose names differ only in case.
      if (!methods.add(span.javaName().toLowerCase(Locale.ROOT))) {
        problems.add(span.at(), "duplicate Java method " + span.javaName(), "rename one");
      }
      check(span);
    }
    for (EventDefinition event : family.events()) {
      parameters(event.attributes(), event.at());
    }
  }

  private void type(String name, Location at) {
    Location first = types.putIfAbsent(name, at);
    if (first != null) {
      problems.add(at, "duplicate Java type " + name, "it is also defined at " + first);
    }
  }

  private void check(SpanDefinition span) {
    parameters(span.attributes(), span.at());
    boolean optionalSeen = false;
    int outcomes = 0;
    for (AttributeUse use : span.attributes()) {
      if (use.isRequired() && optionalSeen) {
        problems.add(
            span.at(),
            "a required attribute of " + span.name() + " comes after an optional one",
            "list the required ones first, in the order of the method's parameters");
      }
      optionalSeen |= !use.isRequired();
      outcomes += use.attribute().isOutcome() ? 1 : 0;
      if (!use.isRequired() && !NameRules.isFreeSetter(use.javaName())) {
        problems.add(
            span.at(),
            "reserved Java setter name " + use.javaName() + " in " + span.name(),
            "set another name with \"java: …\" beside the ref");
      }
    }
    if (outcomes > 1) {
      problems.add(span.at(), span.name() + " has more than one outcome", "remove all but one");
    }
    Set<String> setters = new HashSet<>();
    span.optional().forEach(use -> setters.add(use.javaName()));
    for (EventDefinition event : span.events()) {
      if (!setters.add(event.javaName())) {
        problems.add(
            span.at(),
            "the event " + event.name() + " has the Java name of a setter or another event",
            "set another name with \"java: …\" in the event");
      }
    }
  }

  private void parameters(List<AttributeUse> uses, Location at) {
    Set<String> names = new HashSet<>();
    for (AttributeUse use : uses) {
      if (!NameRules.isJavaName(use.javaName())) {
        problems.add(
            use.attribute().at(),
            "invalid Java name \"" + use.javaName() + "\" of " + use.attribute().name(),
            "set another with \"java: …\"");
      }
      if (!names.add(use.javaName())) {
        problems.add(
            at,
            "two attributes have the Java name " + use.javaName(),
            "set another name with \"java: …\" beside one of the refs");
      }
    }
  }
}
