package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeUse;
import io.meshspan.codegen.registry.EventDefinition;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.RenamedAttribute;
import io.meshspan.codegen.registry.SpanDefinition;
import io.meshspan.conventions.rule.DeclaredSpan;
import io.meshspan.conventions.rule.FindingDefinition;
import io.meshspan.conventions.rule.InvariantType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Generates the span catalogue: a class per family, and {@code SpanCatalog}. */
final class CatalogSource {
  static final String PACKAGE = JavaNames.ROOT + ".catalog";

  private final FamilyDefinition family;
  private final JavaFile file;
  private final Map<String, AttributeDefinition> attributes = new LinkedHashMap<>();

  private CatalogSource(FamilyDefinition family) {
    this.family = family;
    file = new JavaFile(PACKAGE, JavaNames.catalogClass(family), family.at());
  }

  static void addTo(List<GeneratedFile> files, Registry registry) {
    for (FamilyDefinition family : registry.families()) {
      CatalogSource source = new CatalogSource(family);
      files.add(source.write());
      AttributeCatalogSource.addTo(files, family, List.copyOf(source.attributes.values()));
    }
    files.add(all(registry));
  }

  private GeneratedFile write() {
    String type = JavaNames.catalogClass(family);
    file.use("io.opentelemetry.api.trace.SpanKind").use("java.util.List");
    file.javadoc("", new Javadoc().text("Descriptions of spans: " + family.displayName() + "."));
    file.line("final class " + type + " {").line("  private " + type + "() {}").blank();
    file.line("  static List<SpanDescription> spans() {");
    file.call(
        "    ",
        "return List.of",
        family.spans().stream().map(s -> s.javaName() + "()").toList(),
        ";");
    file.line("  }");
    family.spans().forEach(this::span);
    return file.line("}").finish();
  }

  private void span(SpanDefinition span) {
    file.blank().line("  private static SpanDescription " + span.javaName() + "() {");
    file.line("    return new SpanDescription(");
    String indent = "        ";
    file.line(indent + JavaFile.quote(span.name()) + ",");
    file.line(indent + JavaFile.quote(family.id()) + ",");
    file.line(indent + JavaFile.quote(JavaWords.camel(family.id())) + ",");
    file.line(indent + JavaFile.quote(span.javaName()) + ",");
    file.line(indent + JavaFile.literal(span.text().brief(), indent, ",") + ",");
    file.call(
        indent, "List.of", span.kinds().stream().map(k -> "SpanKind." + k.name()).toList(), ",");
    file.call(indent, "List.of", uses(span.required()), ",");
    file.call(indent, "List.of", uses(span.optional()), ",");
    file.call(indent, "List.of", span.events().stream().map(this::event).toList(), ");");
    file.line("  }");
  }

  private List<String> uses(List<AttributeUse> uses) {
    return uses.stream().map(this::use).toList();
  }

  private String use(AttributeUse use) {
    attributes.put(use.attribute().name(), use.attribute());
    int position = List.copyOf(attributes.keySet()).indexOf(use.attribute().name());
    String method =
        AttributeCatalogSource.className(family, position)
            + "."
            + AttributeCatalogSource.method(use.attribute());
    String endOfList = "),";
    String call =
        JavaFile.fit(" ".repeat(12), method, List.of(JavaFile.quote(use.javaName())), endOfList);
    return call.substring(0, call.length() - endOfList.length()).strip();
  }

  private String event(EventDefinition event) {
    String below = "                ";
    // Leave room for the brackets that close the surrounding calls.
    String around = "));";
    String attributes = JavaFile.fit(below, "List.of", uses(event.attributes()), ")" + around);
    attributes = attributes.substring(0, attributes.length() - around.length());
    return "new EventDescription(\n"
        + (below + JavaFile.quote(event.name()) + ",\n")
        + (below + JavaFile.quote(event.javaName()) + ",\n")
        + attributes;
  }

  private static GeneratedFile all(Registry registry) {
    JavaFile file =
        new JavaFile(PACKAGE, "SpanCatalog", FamiliesSource.folder(registry))
            .use("java.util.HashMap")
            .use("java.util.List")
            .use("java.util.Map")
            .use("java.util.Optional")
            .use("java.util.Set")
            .use("java.util.stream.Collectors")
            .use("java.util.stream.Stream");
    file.javadoc("", new Javadoc().text("Descriptions of all spans, loaded on first use."));
    file.line("public final class SpanCatalog {").line("  private SpanCatalog() {}").blank();
    file.javadoc("  ", new Javadoc().text("Returns the spans of all families."));
    file.line("  public static List<SpanDescription> spans() {");
    file.line("    return Loaded.SPANS;").line("  }").blank();
    file.javadoc(
        "  ", new Javadoc().html("Returns the span with this name, such as {@code raft.commit}."));
    file.line("  public static Optional<SpanDescription> find(String name) {");
    file.line("    return Optional.ofNullable(name).map(Loaded.BY_NAME::get);").line("  }").blank();
    sensitive(file, registry);
    strict(file, registry);
    renamed(file, registry);
    evidence(file, registry);
    file.line("  private static final class Loaded {");
    file.line("    static final List<SpanDescription> SPANS =");
    file.line("        Stream.of(");
    for (Iterator<FamilyDefinition> families = registry.families().iterator();
        families.hasNext(); ) {
      String call = JavaNames.catalogClass(families.next()) + ".spans()";
      file.line("                " + call + (families.hasNext() ? "," : ")"));
    }
    file.line("            .flatMap(List::stream)").line("            .toList();");
    file.line("    static final Map<String, SpanDescription> BY_NAME =");
    file.line("        SPANS.stream().collect(Collectors.toMap(SpanDescription::name, s -> s));");
    return file.line("  }").line("}").finish();
  }

  /** Constants, so that calling the method does not load the descriptions. */
  private static void sensitive(JavaFile file, Registry registry) {
    Stream<String> names =
        registry.attributes().stream()
            .filter(AttributeDefinition::isSensitive)
            .map(AttributeDefinition::name);
    Stream<String> earlierNames =
        registry.renamed().stream()
            .filter(old -> old.now().isSensitive())
            .map(RenamedAttribute::name);
    List<String> all = Stream.concat(names, earlierNames).map(JavaFile::quote).toList();
    file.javadoc("  ", new Javadoc().text("Names of attributes that can identify a person."));
    file.line("  public static Set<String> sensitiveAttributes() {");
    file.call("    ", "return Set.of", all, ";").line("  }").blank();
  }

  private static void strict(JavaFile file, Registry registry) {
    file.javadoc(
        "  ", new Javadoc().text("Rules of strict privacy, by the name of a string attribute."));
    file.line("  public static Map<String, String> strictRules() {");
    file.line("    Map<String, String> rules = new HashMap<>();");
    for (AttributeDefinition each : registry.attributes()) {
      if (!each.strict().isEmpty()) {
        List<String> entry = List.of(JavaFile.quote(each.name()), JavaFile.quote(each.strict()));
        file.call("    ", "rules.put", entry, ";");
      }
    }
    file.line("    return rules;").line("  }").blank();
  }

  /**
   * Slow spans are left out, since tail sampling has its own rule for them. So are spans that no
   * family declares, and clients' calls, which may be in every trace.
   */
  static Stream<String> tailRules(Registry registry, Stream<FindingDefinition> findings) {
    return findings
        .flatMap(finding -> finding.evidence().stream())
        .filter(
            each -> !each.containsKey("slow") && !each.containsKey(InvariantType.NEVER_STALE.key()))
        .flatMap(
            each ->
                registry.spans().stream()
                    .filter(span -> span.name().equals(each.get("span")))
                    .map(span -> span.name() + condition(span, each)))
        .distinct();
  }

  private static void evidence(JavaFile file, Registry registry) {
    List<String> rules =
        tailRules(registry, registry.findings().stream()).map(JavaFile::quote).toList();
    file.javadoc(
        "  ",
        new Javadoc().text("Spans that are evidence of findings, as rules of tail sampling."));
    file.line("  public static List<String> evidenceOfFindings() {");
    file.call("    ", "return List.of", rules, ";").line("  }").blank();
  }

  /** Returns "" for a condition that tail sampling cannot test, so that it keeps all such spans. */
  private static String condition(SpanDefinition span, Map<String, Object> evidence) {
    String attribute = evidence.getOrDefault("attribute", "").toString();
    if (evidence.get("unique") instanceof String compared
        && span.has(compared)
        && !isOfEvent(span, compared)
        && !evidence.containsKey("members")) {
      return "[" + compared + "]"; // most senders of a frequent span do not opt in
    }
    if (evidence.containsKey("of")
        || InvariantType.of(evidence).isPresent() // a span without a value ends the last one
        || (evidence.containsKey("event") && isOfEvent(span, attribute))
        || DeclaredSpan.OF_EVERY_SPAN.containsKey(attribute)
        || !span.has(attribute)) {
      return "";
    }
    if (evidence.get("above") instanceof BigDecimal bound) {
      return "[" + attribute + ">" + bound.toPlainString() + "]";
    }
    return evidence.get("is") instanceof String value && value.matches("[\\w.:/-]+")
        ? "[" + attribute + "=" + value + "]"
        : "";
  }

  private static boolean isOfEvent(SpanDefinition span, String attribute) {
    return span.events().stream()
        .flatMap(event -> event.attributes().stream())
        .anyMatch(use -> use.attribute().name().equals(attribute));
  }

  private static void renamed(JavaFile file, Registry registry) {
    List<String> names = new ArrayList<>();
    for (RenamedAttribute old : registry.renamed()) {
      String pair = JavaFile.quote(old.name()) + ", " + JavaFile.quote(old.now().name());
      names.add("Map.entry(" + pair + ")");
    }
    file.javadoc("  ", new Javadoc().text("Current names of renamed attributes, by former name."));
    file.line("  public static Map<String, String> renamedAttributes() {");
    file.call("    ", "return Map.ofEntries", names, ";").line("  }").blank();
  }
}
