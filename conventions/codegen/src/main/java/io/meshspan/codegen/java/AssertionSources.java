package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeUse;
import io.meshspan.codegen.registry.EventDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.ArrayList;
import java.util.List;

/** Generates the assertions on recorded spans: a class per family, and their entry point. */
public final class AssertionSources {
  private static final String PACKAGE = "io.meshspan.testing";
  private static final String ON_EVERY_SPAN = "mesh.node.id";

  private AssertionSources() {}

  /** Generates the sources. */
  public static List<GeneratedFile> of(Registry registry) {
    List<GeneratedFile> files = new ArrayList<>();
    registry
        .families()
        .forEach(family -> files.add(family(JavaPackages.BUILT_IN, registry, family)));
    files.add(families(registry));
    return files;
  }

  private static String familyClass(FamilyDefinition family) {
    return JavaWords.pascal(family.id()) + "Assert";
  }

  private static String spanClass(SpanDefinition span) {
    return JavaWords.capital(span.javaName()) + "Assert";
  }

  private static GeneratedFile families(Registry registry) {
    JavaFile file = new JavaFile(PACKAGE, "FamilyAsserts", FamiliesSource.folder(registry));
    file.javadoc(
        "", new Javadoc().text("Entry points of the assertions on each component family."));
    file.line("abstract sealed class FamilyAsserts permits SpansAssert {");
    file.line("  abstract SpansAssert spans();");
    for (FamilyDefinition family : registry.families()) {
      String type = familyClass(family);
      file.blank().javadoc("  ", new Javadoc().text(family.text().brief()));
      file.line("  public " + type + " " + JavaWords.camel(family.id()) + "() {");
      file.line("    return new " + type + "(spans());").line("  }");
    }
    return file.line("}").finish();
  }

  static GeneratedFile family(JavaPackages packages, Registry registry, FamilyDefinition family) {
    String type = familyClass(family);
    JavaFile file =
        family.isOwn()
            ? packages.newFile(family.id(), type, family.at())
            : new JavaFile(PACKAGE, type, family.at());
    file.use(PACKAGE + ".SpanAssert").use(PACKAGE + ".SpansAssert");
    file.javadoc("", new Javadoc().text("Assertions on spans: " + family.displayName() + "."));
    boolean isHistory = !family.isOwn() && family.id().equals("history");
    String parent = isHistory ? " extends LinearizabilityAssert" : "";
    file.line("public final class " + type + parent + " {");
    file.line("  private final SpansAssert spans;").blank();
    file.line("  " + type + "(SpansAssert spans) {");
    file.line("    this.spans = spans;").line("  }");
    if (family.isOwn()) {
      factories(file, family);
    } else if (isHistory) {
      file.blank().line("  @Override").line("  SpansAssert spans() {");
      file.line("    return spans;").line("  }");
    }
    InvariantsSource.addTo(file, registry, family);
    family.spans().forEach(span -> operation(file, span));
    family.spans().forEach(span -> span(file, span));
    return file.line("}").finish();
  }

  /** The entry points of a user's family, for which {@code SpansAssert} has no method. */
  private static void factories(JavaFile file, FamilyDefinition family) {
    String type = familyClass(family);
    String head = "  public static " + type + " assertThat" + JavaWords.pascal(family.id());
    file.use(PACKAGE + ".MeshspanExtension");
    file.blank().javadoc("  ", new Javadoc().text("For the spans that have ended by now."));
    file.line(head + "(MeshspanExtension spans) {");
    file.line("    return new " + type + "(spans.assertThat());").line("  }");
    file.blank().javadoc("  ", new Javadoc().text("For the spans of other assertions."));
    file.line(head + "(SpansAssert spans) {");
    file.line("    return new " + type + "(spans);").line("  }");
    file.blank()
        .javadoc(
            "  ",
            new Javadoc()
                .text("Waits up to this time for each assertion, for spans of other threads."));
    file.line("  public " + type + " within(java.time.Duration limit) {");
    file.line("    return new " + type + "(spans.within(limit));").line("  }");
  }

  private static void operation(JavaFile file, SpanDefinition span) {
    String type = spanClass(span);
    String name = Javadoc.code(span.name());
    Javadoc asserts = new Javadoc().html("Asserts that a " + name + " span was recorded.");
    file.blank().javadoc("  ", asserts.text(span.text().brief()));
    file.line("  public " + type + " " + span.javaName() + "() {");
    file.line("    return new " + type + "(spans);").line("  }");
    file.blank()
        .javadoc("  ", new Javadoc().html("Asserts that no " + name + " span was recorded."));
    file.line("  public void no" + JavaWords.capital(span.javaName()) + "() {");
    file.line("    spans.hasNoSpan(" + JavaFile.quote(span.name()) + ");").line("  }");
  }

  private static void span(JavaFile file, SpanDefinition span) {
    String type = spanClass(span);
    String text =
        "Assertions that must all hold for the same " + Javadoc.code(span.name()) + " span.";
    file.blank().javadoc("  ", new Javadoc().html(text));
    String name = "  public static final class " + type;
    String parent = " extends SpanAssert<" + type + "> {";
    if ((name + parent).length() <= 100) {
      file.line(name + parent);
    } else {
      file.line(name).line("     " + parent);
    }
    file.line("    private " + type + "(SpansAssert spans) {");
    file.line("      super(spans, " + JavaFile.quote(span.name()) + ");").line("    }");
    span.attributes().stream()
        .filter(use -> !use.attribute().name().equals(ON_EVERY_SPAN))
        .forEach(use -> attribute(file, type, use));
    span.events().forEach(event -> event(file, type, event));
    file.line("  }");
  }

  private static void attribute(JavaFile file, String type, AttributeUse use) {
    AttributeDefinition attribute = use.attribute();
    Javadoc javadoc = new Javadoc().text(attribute.brief()).html(Javadoc.value(attribute));
    file.blank().javadoc("    ", javadoc);
    String method = "public " + type + " has" + JavaWords.capital(use.javaName());
    file.call("    ", method, List.of(parameter(file, use)), " {");
    file.call("      ", "return hasAttribute", List.of(JavaNames.key(attribute), value(use)), ";");
    file.line("    }");
  }

  /** An expected list has the type of the recorded one. */
  private static String parameter(JavaFile file, AttributeUse use) {
    if (!use.attribute().type().isList()) {
      return SpansSource.eventParameter(file, use);
    }
    SpansSource.importKeys(file, use.attribute());
    file.use("java.util.List");
    return JavaType.of(use.attribute()).key() + " " + use.javaName();
  }

  private static void event(JavaFile file, String type, EventDefinition event) {
    file.use("io.opentelemetry.api.common.Attributes");
    List<String> parameters = new ArrayList<>();
    List<String> puts = new ArrayList<>();
    for (AttributeUse use : event.attributes()) {
      parameters.add(parameter(file, use));
      puts.add(".put(" + JavaNames.key(use.attribute()) + ", " + value(use) + ")");
    }
    puts.add(".build()");
    Javadoc javadoc =
        new Javadoc()
            .text(event.text().brief())
            .html(
                "Asserts that it has the event "
                    + Javadoc.code(event.name())
                    + " with these values.");
    file.blank().javadoc("    ", javadoc);
    String method = "public " + type + " has" + JavaWords.capital(event.javaName());
    file.call("    ", method, parameters, " {");
    file.line("      return hasEvent(").line("          " + JavaFile.quote(event.name()) + ",");
    file.chain("          ", "Attributes.builder()", puts, ");").line("    }");
  }

  private static String value(AttributeUse use) {
    return use.javaName() + (use.attribute().type() instanceof Enumeration ? ".wireValue()" : "");
  }
}
