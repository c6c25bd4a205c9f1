package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Plain;
import io.meshspan.codegen.registry.AttributeUse;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.MetricDefinition;
import io.meshspan.codegen.registry.MetricDefinition.Recorded;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.ArrayList;
import java.util.List;

/** Generates the class that starts a family's spans and records its metrics. */
final class SpansSource {
  private SpansSource() {}

  static GeneratedFile of(JavaPackages packages, FamilyDefinition family) {
    String type = JavaNames.spansClass(family);
    JavaFile file =
        packages
            .newFile(family.id(), type, family.at())
            .use("io.meshspan.api.core.SpanFamily")
            .use("io.meshspan.api.core.SpanStart");
    file.javadoc("", new Javadoc().text(family.text().brief()).note(family.text()));
    file.line("public final class " + type + " extends SpanFamily<" + type + "> {");
    if (family.isOwn()) {
      factory(file, family);
    }
    String accessor = family.isOwn() ? "of" : "Meshspan." + JavaWords.camel(family.id()) + "()";
    file.javadoc("  ", new Javadoc().html("Used by {@code " + accessor + "}."));
    file.line("  public " + type + "(SpanStart start) {").line("    super(start);").line("  }");
    file.blank().line("  @Override").line("  protected " + type + " with(SpanStart other) {");
    file.line("    return new " + type + "(other);").line("  }");
    family.spans().forEach(span -> operation(file, span));
    for (MetricDefinition metric : family.metrics()) {
      if (metric.feed() instanceof Recorded recorded) {
        recorded(file, family, metric, recorded);
      }
    }
    return file.line("}").finish();
  }

  /** The entry point of a user's family, for which {@code Meshspan} has no method. */
  private static void factory(JavaFile file, FamilyDefinition family) {
    String type = JavaNames.spansClass(family);
    if (family.attributes().stream().anyMatch(AttributeDefinition::isSensitive)) {
      file.use("io.meshspan.api.catalog.OwnFamily");
      String call = "static final boolean IS_REDACTED = OwnFamily.isRedacted";
      file.call("  ", call, List.of(JavaFile.quote(family.id())), ";");
      file.blank();
    }
    file.use("io.meshspan.api.Meshspan");
    file.javadoc(
        "  ", new Javadoc().text("Returns the family. It is immutable: keep it in a field."));
    file.line("  public static " + type + " of(Meshspan meshspan) {");
    file.line("    return meshspan.family(" + type + "::new);").line("  }").blank();
  }

  private static void operation(JavaFile file, SpanDefinition span) {
    String type = JavaNames.spanClass(span);
    Javadoc javadoc = new Javadoc().text(span.text().brief()).note(span.text()).html(kinds(span));
    List<String> parameters = new ArrayList<>();
    List<String> arguments = new ArrayList<>(List.of("start()"));
    for (AttributeUse use : span.required()) {
      importEnum(file, use.attribute());
      parameters.add(parameter(use));
      arguments.add(use.javaName());
      javadoc.param(use, Javadoc.value(use.attribute()));
    }
    javadoc.tag(
        "@return the started span; close it, or pass the work to {@code run} or {@code call}");
    file.blank().javadoc("  ", javadoc);
    file.call("  ", "public " + type + " " + span.javaName(), parameters, " {");
    String construction = "new " + type + "(" + String.join(", ", arguments) + ")";
    file.chain("    ", "return isOff()", List.of(" ? " + type + ".OFF", " : " + construction), ";");
    file.line("  }");
  }

  private static String kinds(SpanDefinition span) {
    List<String> kinds = span.kinds().stream().map(kind -> kind.name()).toList();
    String others = String.join(", ", kinds.subList(1, kinds.size()));
    return "Kind: "
        + kinds.get(0)
        + (others.isEmpty() ? "." : "; with {@code as(SpanKind)} also " + others + ".");
  }

  private static void recorded(
      JavaFile file, FamilyDefinition family, MetricDefinition metric, Recorded recorded) {
    file.use("io.opentelemetry.api.common.Attributes");
    Javadoc javadoc =
        new Javadoc()
            .text(metric.text().brief())
            .text(metric.text().note())
            .html("Records the metric " + Javadoc.code(metric.name()) + ".")
            .tag("@param value the measured value, unit " + Javadoc.code(metric.unit()));
    List<String> parameters = new ArrayList<>();
    parameters.add((recorded.type() == Plain.INT ? "long" : "double") + " value");
    List<String> present = new ArrayList<>(List.of("!isOff()"));
    List<String> labels = new ArrayList<>();
    for (AttributeUse use : recorded.labels()) {
      importEnum(file, use.attribute());
      importKeys(file, use.attribute());
      parameters.add(parameter(use));
      present.add("isPresent(" + JavaNames.key(use.attribute()) + ", " + use.javaName() + ")");
      labels.add(JavaNames.key(use.attribute()));
      labels.add(use.javaName() + ".wireValue()");
      javadoc.param(use, "If null, nothing is recorded.");
    }
    String attributes =
        labels.isEmpty()
            ? "Attributes.empty()"
            : "Attributes.of(" + String.join(", ", labels) + ")";
    file.blank().javadoc("  ", javadoc);
    file.call("  ", "public void " + JavaNames.recordMethod(family, metric), parameters, " {");
    file.line("    if (" + String.join(" && ", present) + ") {");
    file.call(
        "      ", "record", List.of(JavaNames.metric(family, metric), "value", attributes), ";");
    file.line("    }").line("  }");
  }

  static String parameter(AttributeUse use) {
    return JavaType.of(use.attribute()).parameter() + " " + use.javaName();
  }

  /**
   * As {@link #parameter}, but lists are a {@code List}, as events have them. Imports its types.
   */
  static String eventParameter(JavaFile file, AttributeUse use) {
    importKeys(file, use.attribute());
    importEnum(file, use.attribute());
    if (use.attribute().type() != Plain.STRINGS) {
      return parameter(use);
    }
    file.use("java.util.List");
    return "List<String> " + use.javaName();
  }

  static void importEnum(JavaFile file, AttributeDefinition attribute) {
    if (attribute.type() instanceof Enumeration enumeration) {
      file.use(attribute.family(), enumeration.javaName());
    }
  }

  static void importKeys(JavaFile file, AttributeDefinition attribute) {
    String family = attribute.family();
    file.use(family, JavaNames.attributesClass(family));
  }
}
