package io.meshspan.codegen.java;

import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.MetricDefinition;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.Locale;

/** Java names of the registry's entries. */
final class JavaNames {
  static final String ROOT = "io.meshspan.api";
  private static final String SHARED_PACKAGE = ROOT + ".attributes";

  private JavaNames() {}

  static String packageOf(String family) {
    return family.equals(FamilyDefinition.SHARED)
        ? SHARED_PACKAGE
        : ROOT + "." + family.replace("_", "");
  }

  static String pathOf(String javaPackage, String type) {
    return javaPackage.replace('.', '/') + "/" + type + ".java";
  }

  static String spansClass(FamilyDefinition family) {
    return JavaWords.pascal(family.id()) + "Spans";
  }

  static String spanClass(SpanDefinition span) {
    return JavaWords.capital(span.javaName()) + "Span";
  }

  static String attributesClass(String family) {
    return JavaWords.pascal(family) + "Attributes";
  }

  static String metricsClass(FamilyDefinition family) {
    return JavaWords.pascal(family.id()) + "Metrics";
  }

  static String catalogClass(FamilyDefinition family) {
    return JavaWords.pascal(family.id()) + "Catalog";
  }

  /** {@code raft.term} becomes {@code RAFT_TERM}. */
  static String constant(String name) {
    return name.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /** {@code raft.term} becomes {@code RaftAttributes.RAFT_TERM}. */
  static String key(AttributeDefinition attribute) {
    return attributesClass(attribute.family()) + "." + constant(attribute.name());
  }

  static String metric(FamilyDefinition family, MetricDefinition metric) {
    return metricsClass(family) + "." + constant(metric.name());
  }

  /** {@code spiffe.svid.expiry} becomes {@code recordSvidExpiry}. */
  static String recordMethod(FamilyDefinition family, MetricDefinition metric) {
    return "record" + JavaWords.pascal(metric.name().substring(family.id().length() + 1));
  }
}
