package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Member;
import io.meshspan.codegen.registry.AttributeType.Plain;
import io.meshspan.codegen.registry.AttributeUse;
import io.meshspan.codegen.registry.EventDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.MetricDefinition;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Generates the class of an operation's spans: required attributes, setters and events. */
final class SpanSource {
  private final FamilyDefinition family;
  private final SpanDefinition span;
  private final String type;
  private final JavaFile file;

  SpanSource(JavaPackages packages, FamilyDefinition family, SpanDefinition span) {
    this.family = family;
    this.span = span;
    type = JavaNames.spanClass(span);
    file = packages.newFile(family.id(), type, span.at());
  }

  GeneratedFile write() {
    file.use("io.meshspan.api.core.SpanStart")
        .use("io.meshspan.api.core.SpanType")
        .use("io.meshspan.api.core.TypedSpan")
        .use("io.opentelemetry.api.trace.SpanKind");
    file.javadoc("", new Javadoc().text(span.text().brief()).note(span.text()));
    file.line("public final class " + type + " extends TypedSpan<" + type + "> {");
    spanType();
    file.line("  static final " + type + " OFF = new " + type + "();").blank();
    file.line("  private " + type + "() {").line("    super(TYPE);").line("  }").blank();
    constructor();
    span.optional().forEach(this::setter);
    span.events().forEach(this::event);
    return file.line("}").finish();
  }

  private void spanType() {
    String kinds =
        span.kinds().stream().map(k -> "SpanKind." + k.name()).collect(Collectors.joining(", "));
    List<String> parts = new ArrayList<>();
    for (AttributeUse use : span.attributes()) {
      if (use.attribute().isOutcome() && use.attribute().type() instanceof Enumeration outcome) {
        parts.add(".outcomes(" + outcome.javaName() + ".values())");
        for (Member member : outcome.members()) {
          if (member.isError()) {
            parts.add(
                ".failingOn("
                    + outcome.javaName()
                    + "."
                    + JavaNames.constant(member.value())
                    + ")");
          }
        }
      }
    }
    List<MetricDefinition> counters = family.countersOf(span);
    if (!counters.isEmpty()) {
      parts.add(
          counters.stream()
              .map(metric -> JavaNames.metric(family, metric))
              .collect(Collectors.joining(", ", ".counting(", ")")));
    }
    String made =
        "SpanType.of("
            + JavaFile.quote(family.id())
            + ", "
            + JavaFile.quote(span.name())
            + ", "
            + kinds
            + ")";
    if (parts.isEmpty()) {
      file.chain("  ", "static final SpanType TYPE =", List.of(" " + made), ";");
      return;
    }
    file.line("  static final SpanType TYPE =");
    file.chain("      ", made, parts, ";");
  }

  private void constructor() {
    List<String> parameters = new ArrayList<>(List.of("SpanStart start"));
    span.required().forEach(use -> parameters.add(SpansSource.parameter(use)));
    file.call("  ", type, parameters, " {");
    file.line("    super(TYPE, start);");
    span.required().forEach(this::set);
    file.line("  }");
  }

  private void setter(AttributeUse use) {
    AttributeDefinition attribute = use.attribute();
    file.blank();
    file.javadoc(
        "  ",
        new Javadoc()
            .text(attribute.brief())
            .text(attribute.text().note())
            .html(Javadoc.value(attribute))
            .tag("@return this span"));
    String method = "public " + type + " " + use.javaName();
    file.call("  ", method, List.of(SpansSource.parameter(use)), " {");
    set(use);
    file.line("    return this;").line("  }");
  }

  /** Sets an attribute and, if the value is valid, records the metrics that it feeds. */
  private void set(AttributeUse use) {
    AttributeDefinition attribute = use.attribute();
    SpansSource.importKeys(file, attribute);
    SpansSource.importEnum(file, attribute);
    List<String> arguments = arguments(use);
    String guard = needsRedaction(use) ? isRedacted() + " && " : "";
    String setter = guard + JavaType.of(attribute).setter();
    List<MetricDefinition> metrics = family.metricsFrom(span, attribute);
    if (metrics.isEmpty() && needsRedaction(use)) {
      file.line("    if (" + isRedacted() + ") {");
      file.call("      ", JavaType.of(attribute).setter(), arguments, ";");
      file.line("    }");
      return;
    } else if (metrics.isEmpty()) {
      file.call("    ", setter, arguments, ";");
      return;
    }
    file.call("    ", "if (" + setter, arguments, ") {");
    for (MetricDefinition metric : metrics) {
      file.line("      measure(" + JavaNames.metric(family, metric) + ", " + use.javaName() + ");");
    }
    file.line("    }");
  }

  /** The SDK knows the built-in attributes, but may not find the description of a user's. */
  private boolean needsRedaction(AttributeUse use) {
    return family.isOwn()
        && use.attribute().isSensitive()
        && family.attributes().contains(use.attribute());
  }

  private String isRedacted() {
    return JavaNames.spansClass(family) + ".IS_REDACTED";
  }

  /** Key and value, followed by the range for numbers. */
  private static List<String> arguments(AttributeUse use) {
    AttributeDefinition attribute = use.attribute();
    List<String> arguments = new ArrayList<>(List.of(JavaNames.key(attribute), use.javaName()));
    if (attribute.type() == Plain.INT) {
      arguments.add(wholeBound(attribute.range().min()));
      arguments.add(wholeBound(attribute.range().max()));
    } else if (attribute.type() == Plain.DOUBLE) {
      arguments.add(realBound(attribute.range().min()));
      arguments.add(realBound(attribute.range().max()));
    }
    return arguments;
  }

  private static String wholeBound(double bound) {
    if (Double.isInfinite(bound)) {
      return bound < 0 ? "Long.MIN_VALUE" : "Long.MAX_VALUE";
    }
    long whole = (long) bound;
    return whole == (int) whole ? Long.toString(whole) : whole + "L";
  }

  static String realBound(double bound) {
    if (Double.isInfinite(bound)) {
      return bound < 0 ? "Double.NEGATIVE_INFINITY" : "Double.POSITIVE_INFINITY";
    }
    return Double.toString(bound);
  }

  private void event(EventDefinition event) {
    Javadoc javadoc =
        new Javadoc()
            .text(event.text().brief())
            .text(event.text().note())
            .html("Adds the event " + Javadoc.code(event.name()) + ". Null values are omitted.");
    List<String> parameters = new ArrayList<>();
    List<String> puts = new ArrayList<>();
    for (AttributeUse use : event.attributes()) {
      parameters.add(SpansSource.eventParameter(file, use));
      String setter = "." + JavaType.of(use.attribute()).eventSetter();
      puts.add(JavaFile.fit("            ", setter, arguments(use), ""));
      javadoc.param(use, Javadoc.value(use.attribute()));
    }
    file.blank().javadoc("  ", javadoc.tag("@return this span"));
    file.call("  ", "public " + type + " " + event.javaName(), parameters, " {");
    boolean isSensitive = event.attributes().stream().anyMatch(this::needsRedaction);
    String isOff = "!isRecording()" + (isSensitive ? " || !" + isRedacted() : "");
    file.line("    if (" + isOff + ") {").line("      return this;").line("    }");
    file.line("    return event(");
    file.line("        " + JavaFile.quote(event.name()) + ",");
    file.chain("        ", "values()", puts, ");");
    file.line("  }");
  }
}
