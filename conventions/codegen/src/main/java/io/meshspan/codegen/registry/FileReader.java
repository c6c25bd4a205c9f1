package io.meshspan.codegen.registry;

import io.meshspan.codegen.registry.ParsedFile.Use;
import io.meshspan.codegen.registry.YamlMap.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Parses a file of the registry without resolving references. */
final class FileReader {
  private static final List<String> FAMILY_KEYS =
      YamlMap.keys("id type display_name brief note source stability attributes");
  private static final List<String> SPAN_KEYS =
      YamlMap.keys("id type java span_kind brief note source links stability attributes events");
  private static final List<String> EVENT_KEYS =
      YamlMap.keys("id type name java brief note stability attributes");
  private static final List<String> USE_KEYS = YamlMap.keys("ref requirement_level java");
  private static final List<String> RENAMED_KEYS = YamlMap.keys("id deprecated");

  private final Problems problems;
  private final RegistrySource source;
  private final String file;
  private final List<SystemDefinition> systems;

  FileReader(Problems problems, RegistrySource source, List<SystemDefinition> systems) {
    this.problems = problems;
    this.source = source;
    this.file = source.path();
    this.systems = systems;
  }

  Optional<ParsedFile> read() {
    return YamlMap.parse(problems, source, List.of("groups", "view")).flatMap(this::draft);
  }

  private Optional<ParsedFile> draft(YamlMap root) {
    List<Node> groups = root.list("groups");
    if (groups.isEmpty()) {
      root.problem("groups", "groups are missing", "begin with the group registry." + source.id());
      return Optional.empty();
    }
    Optional<ParsedFile> draft =
        YamlMap.of(problems, file, groups.get(0), "the family", FAMILY_KEYS).map(this::family);
    draft.ifPresent(into -> groups.stream().skip(1).forEach(group -> readGroup(group, into)));
    draft.ifPresent(into -> into.charts.addAll(root.maps("view", ChartReader.KEYS)));
    return draft;
  }

  private ParsedFile family(YamlMap map) {
    String expected = "registry." + source.id();
    if (!map.required("id").equals(expected)) {
      map.problem("id", "the first group must be " + expected, "name it after its file");
    }
    if (!map.required("type").equals("attribute_group")) {
      map.problem("type", "the first group must be an attribute_group", "change its type");
    }
    if (!NameRules.isWord(source.id()) || !NameRules.isFreeFamily(source.id())) {
      map.problem("id", "invalid or reserved family name " + source.id(), "rename the file");
    }
    Descriptions text =
        new Descriptions(map.required("brief"), map.text("note"), map.text("source"), "");
    ParsedFile draft = new ParsedFile(source, map.required("display_name"), text, map.at());
    AttributeReader attributes = new AttributeReader(problems, file, source.id(), systems);
    for (Node node : map.list("attributes")) {
      if (YamlMap.find(node, "deprecated").isPresent()) {
        renamed(node).ifPresent(draft.renamed::add);
      } else {
        attributes.read(node).ifPresent(draft.attributes::add);
      }
    }
    return draft;
  }

  private Optional<ParsedFile.RenamedDraft> renamed(Node node) {
    String what = "a renamed attribute";
    return YamlMap.of(problems, file, node, what, RENAMED_KEYS)
        .flatMap(
            map ->
                YamlMap.of(
                        problems,
                        file,
                        map.node("deprecated").orElseThrow(),
                        "\"deprecated\" of " + what,
                        List.of("reason", "renamed_to"))
                    .map(why -> renamed(map, why)));
  }

  private static ParsedFile.RenamedDraft renamed(YamlMap map, YamlMap why) {
    if (!why.required("reason").equals("renamed")) {
      why.problem("reason", "the only supported reason is \"renamed\"", "delete other attributes");
    }
    Word now = new Word(why.required("renamed_to"), why.at("renamed_to"));
    return new ParsedFile.RenamedDraft(map.required("id"), now, map.at());
  }

  private void readGroup(Node node, ParsedFile into) {
    String type =
        YamlMap.find(node, "type")
            .map(found -> found instanceof ScalarNode scalar ? scalar.getValue() : "")
            .orElse("");
    switch (type) {
      case "span" ->
          YamlMap.of(problems, file, node, "a span", SPAN_KEYS)
              .ifPresent(map -> into.spans.add(span(map)));
      case "event" ->
          YamlMap.of(problems, file, node, "an event", EVENT_KEYS)
              .ifPresent(map -> into.events.add(event(map)));
      case "metric" ->
          YamlMap.of(problems, file, node, "a metric", MetricReader.KEYS)
              .flatMap(map -> new MetricReader(problems, file, this::uses).read(map))
              .ifPresent(into.metrics::add);
      case "finding" ->
          YamlMap.of(problems, file, node, "a finding", FindingReader.KEYS)
              .ifPresent(into.findings::add);
      default ->
          problems.add(
              Problems.locate(file, node),
              "unsupported group type \"" + type + "\"",
              "use span, event, metric or finding; define attributes in the first group");
    }
  }

  private ParsedFile.SpanDraft span(YamlMap map) {
    String name = nameFromId(map, "span.");
    List<SpanDefinition.Kind> kinds = new ArrayList<>();
    for (Word word : map.words("span_kind")) {
      SpanDefinition.Kind kind = map.constant(word, "span kind", SpanDefinition.Kind.values());
      if (kinds.contains(kind)) {
        map.problem("span_kind", "duplicate span kind", "remove one of them");
      }
      kinds.add(kind);
    }
    if (kinds.isEmpty()) {
      map.problem("span_kind", "span_kind is missing", "add a line \"span_kind: internal\"");
    }
    String javaName =
        map.has("java") ? map.text("java") : JavaWords.camel(NameRules.without(source.id(), name));
    if (!NameRules.isJavaName(javaName) || !NameRules.isFreeOperation(javaName)) {
      map.problem(
          "java",
          "invalid or reserved Java method name " + javaName,
          "choose another Java name with \"java: …\"");
    }
    Descriptions text =
        new Descriptions(
            map.required("brief"), map.text("note"), map.text("source"), map.text("links"));
    return new ParsedFile.SpanDraft(
        name, javaName, kinds, text, uses(map), map.words("events"), map.at());
  }

  private ParsedFile.EventDraft event(YamlMap map) {
    String name = nameFromId(map, "event.");
    if (map.has("name") && !map.text("name").equals(name)) {
      map.problem("name", "the name differs from the id", "name it " + name);
    }
    String given = map.text("java");
    String javaName =
        given.isEmpty() ? JavaWords.camel(NameRules.without(source.id(), name)) : given;
    if (!NameRules.isJavaName(javaName) || !NameRules.isFreeSetter(javaName)) {
      map.problem(
          "id", "invalid or reserved Java method name " + javaName, "set another with \"java: …\"");
    }
    Descriptions text = new Descriptions(map.required("brief"), map.text("note"), "", "");
    return new ParsedFile.EventDraft(name, javaName, text, uses(map), map.at());
  }

  static String nameFromId(YamlMap map, String prefix) {
    String id = map.required("id");
    if (!id.startsWith(prefix)) {
      map.problem("id", "the id must begin with " + prefix, "write " + prefix + "<name>");
      return id;
    }
    return id.substring(prefix.length());
  }

  private List<Use> uses(YamlMap group) {
    List<Use> uses = new ArrayList<>();
    for (Node node : group.list("attributes")) {
      YamlMap.of(problems, file, node, "an attribute reference", USE_KEYS)
          .ifPresent(map -> uses.add(use(map)));
    }
    return uses;
  }

  private static Use use(YamlMap map) {
    AttributeUse.Level level =
        map.words("requirement_level").stream()
            .findFirst()
            .map(word -> map.constant(word, "requirement level", AttributeUse.Level.values()))
            .orElse(AttributeUse.Level.RECOMMENDED);
    return new Use(new Word(map.required("ref"), map.at("ref")), level, map.text("java"));
  }
}
