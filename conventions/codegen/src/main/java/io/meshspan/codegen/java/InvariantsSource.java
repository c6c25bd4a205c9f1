package io.meshspan.codegen.java;

import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.conventions.rule.FindingDefinition;
import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.conventions.yaml.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the assertion on a family's invariants. */
final class InvariantsSource {
  private static final String TYPE = "io.meshspan.testing.Invariant";

  private InvariantsSource() {}

  /** A family without invariants gets no method, since it could never fail. */
  static void addTo(JavaFile file, Registry registry, FamilyDefinition family) {
    List<String> kinds = new ArrayList<>();
    List<String> invariants = new ArrayList<>();
    for (FindingDefinition finding : registry.findings()) {
      for (Map<String, Object> each : finding.evidence()) {
        if (finding.family().equals(family.id()) && InvariantType.of(each).isPresent()) {
          kinds.add(Javadoc.code(finding.kind()));
          invariants.add(calls(finding, each).collect(Collectors.joining("\n            .")));
        }
      }
    }
    if (!invariants.isEmpty()) {
      String names = kinds.stream().distinct().collect(Collectors.joining(", "));
      file.blank().javadoc("  ", new Javadoc().html("Asserts the invariants of " + names + "."));
      file.line("  public void satisfiesInvariants() {").line("    spans.satisfies(");
      file.line("        " + String.join(",\n        ", invariants) + ");").line("  }");
    }
  }

  private static Stream<String> calls(FindingDefinition finding, Map<String, Object> evidence) {
    InvariantType type = InvariantType.of(evidence).orElseThrow();
    String arguments = quoted(finding.kind(), evidence.get("span"), evidence.get(type.key()));
    if (type == InvariantType.NEVER_DECREASES) {
      arguments += ", " + evidence.getOrDefault("durable", false);
    }
    Stream<?> conditions =
        Stream.concat(
            evidence.containsKey("is") ? Stream.of(evidence) : Stream.empty(),
            all(evidence.get("and")));
    return Stream.of(
            Stream.of(TYPE, JavaWords.camel(type.key()) + "(" + arguments + ")"),
            all(evidence.get("per")).map(each -> "per(" + quoted(each) + ")"),
            all(evidence.get("group")).map(each -> "group(" + quoted(each) + ")"),
            all(evidence.get("members")).map(each -> "members(" + quoted(each) + ")"),
            ofRule(type, finding.rule()),
            all(evidence.get("span_kind"))
                .map(each -> each.toString().toUpperCase(Locale.ROOT))
                .map(each -> "ofKind(io.opentelemetry.api.trace.SpanKind." + each + ")"),
            conditions.map(each -> condition("where", (Map<?, ?>) each)),
            all(evidence.get("writes")).map(each -> condition("writes", (Map<?, ?>) each)),
            all(evidence.get("unless")).map(each -> condition("unless", (Map<?, ?>) each)))
        .flatMap(each -> each);
  }

  private static Stream<String> ofRule(InvariantType type, Map<String, Object> rule) {
    if (type != InvariantType.CONVERGES) {
      boolean isRising =
          type == InvariantType.UNIQUE && rule.getOrDefault("rising", "").equals(true);
      return isRising ? Stream.of("rising()") : Stream.empty();
    }
    String times = duration(rule.get("for")) + ", " + duration(rule.getOrDefault("gap", "90s"));
    return Stream.concat(
        Stream.of("within(" + times + ")"),
        all(rule.get("same")).map(each -> "same(" + quoted(each) + ")"));
  }

  private static String duration(Object text) {
    long millis = Math.round(1000 * Quantity.of(text.toString()).value());
    return "java.time.Duration.ofMillis(" + millis + "L)";
  }

  private static String condition(String method, Map<?, ?> condition) {
    return method + "(" + quoted(condition.get("attribute"), condition.get("is")) + ")";
  }

  private static Stream<?> all(Object oneOrMany) {
    return oneOrMany instanceof List<?> list ? list.stream() : Stream.ofNullable(oneOrMany);
  }

  private static String quoted(Object... values) {
    return Stream.of(values)
        .map(it -> JavaFile.quote(it.toString()))
        .collect(Collectors.joining(", "));
  }
}
