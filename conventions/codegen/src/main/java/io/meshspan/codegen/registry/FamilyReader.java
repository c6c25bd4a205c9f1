package io.meshspan.codegen.registry;

import io.meshspan.conventions.rule.RuleParser;
import io.meshspan.conventions.yaml.Problems;
import io.meshspan.conventions.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the file of a family in two steps, since its groups may refer to the attributes of other
 * files: first {@link #open}, for all files, and then {@link #family}.
 */
final class FamilyReader {
  private static final List<String> FAMILY_KEYS =
      YamlMap.keys("id type display_name brief note source stability attributes");
  private static final Map<String, List<String>> KEYS_BY_TYPE =
      Map.of(
          "span",
          YamlMap.keys(
              "id type java span_kind brief note source links stability attributes events"),
          "event",
          YamlMap.keys("id type name java brief note stability attributes"),
          "metric",
          MetricReader.KEYS,
          "finding",
          RuleParser.KEYS);

  final RegistrySource source;
  private final AttributeIndex attributes;
  private final NameCheck names;
  private final List<YamlMap> groups = new ArrayList<>();
  private final List<YamlMap> renamed = new ArrayList<>();
  private YamlMap head;
  private List<YamlMap> charts;

  FamilyReader(RegistrySource source, AttributeIndex attributes, NameCheck names) {
    this.source = source;
    this.attributes = attributes;
    this.names = names;
  }

  /** Parses the file, and defines its attributes. Returns false if it has no groups. */
  boolean open(Problems problems, List<SystemDefinition> systems) {
    Optional<YamlMap> root =
        YamlMap.parse(problems, source.path(), source.text(), List.of("groups", "view"));
    List<YamlMap> all = root.map(it -> it.maps("groups")).orElse(List.of());
    if (all.isEmpty()) {
      root.ifPresent(
          it ->
              it.problem(
                  "groups", "groups are missing", "begin with the group registry." + source.id()));
      return false;
    }
    head = all.get(0).withKeys(FAMILY_KEYS);
    charts = root.get().maps("view", ChartReader.KEYS);
    all.stream().skip(1).forEach(this::addGroup);
    checkHead();
    AttributeReader reader = new AttributeReader(source.id(), systems);
    for (YamlMap each : head.maps("attributes")) {
      boolean isRenamed = each.has("deprecated");
      YamlMap map = each.withKeys(isRenamed ? List.of("id", "deprecated") : AttributeReader.KEYS);
      names.check(source, "attribute", map.required("id"), map.at());
      if (isRenamed) {
        renamed.add(map);
      } else {
        attributes.define(reader.read(map));
      }
    }
    return true;
  }

  private void addGroup(YamlMap group) {
    String type = group.text("type");
    if (!KEYS_BY_TYPE.containsKey(type)) {
      group.problem(
          "type",
          "unsupported group type \"" + type + "\"",
          "use span, event, metric or finding; define attributes in the first group");
    } else if (source.id().equals(FamilyDefinition.SHARED) && !type.equals("finding")) {
      group.problem("type", "shared.yaml defines more than attributes", "move it to a family");
    } else {
      groups.add(group.withKeys(KEYS_BY_TYPE.get(type)));
    }
  }

  private void checkHead() {
    String expected = "registry." + source.id();
    if (!head.required("id").equals(expected)) {
      head.problem("id", "the first group must be " + expected, "name it after its file");
    }
    if (!head.required("type").equals("attribute_group")) {
      head.problem("type", "the first group must be an attribute_group", "change its type");
    }
    if (!NameRules.isWord(source.id()) || !NameRules.isFreeFamily(source.id())) {
      head.problem("id", "invalid or reserved family name " + source.id(), "rename the file");
    }
    names.checkUnique("family", source.id(), head.at());
  }

  List<YamlMap> groups(String type) {
    return groups.stream().filter(each -> each.text("type").equals(type)).toList();
  }

  FamilyDefinition family() {
    List<EventDefinition> events = groups("event").stream().map(this::event).toList();
    List<SpanDefinition> spans = groups("span").stream().map(it -> span(it, events)).toList();
    MetricReader reader = new MetricReader(source, attributes, spans);
    List<MetricDefinition> metrics =
        groups("metric").stream().flatMap(it -> reader.read(it, name(it)).stream()).toList();
    if (source.isOwn() && spans.isEmpty()) {
      head.problem("id", "the family has no span", "add a group with \"type: span\"");
    }
    List<String> kinds = groups("finding").stream().map(FindingReader::kindOf).toList();
    return new FamilyDefinition(
        source.id(),
        head.required("display_name"),
        Descriptions.of(head),
        attributes.of(source.id()),
        spans,
        events,
        metrics,
        ChartReader.read(charts, spans, kinds),
        source.isOwn(),
        head.at());
  }

  private SpanDefinition span(YamlMap map, List<EventDefinition> events) {
    String name = name(map);
    List<SpanDefinition.Kind> kinds = map.constants("span_kind", SpanDefinition.Kind.values());
    if (Set.copyOf(kinds).size() < kinds.size()) {
      map.problem("span_kind", "duplicate span kind", "remove one of them");
    }
    if (map.words("span_kind").isEmpty()) {
      map.problem("span_kind", "span_kind is missing", "add a line \"span_kind: internal\"");
    }
    return new SpanDefinition(
        name,
        javaName(map, name, NameRules::isFreeOperation),
        kinds,
        Descriptions.of(map),
        attributes.uses(source, map, ""),
        map.someOf("events", "event", events, EventDefinition::name),
        map.at());
  }

  private EventDefinition event(YamlMap map) {
    String name = name(map);
    return new EventDefinition(
        name,
        javaName(map, name, NameRules::isFreeSetter),
        Descriptions.of(map),
        attributes.uses(source, map, name),
        map.at());
  }

  private String javaName(YamlMap map, String name, Predicate<String> isFree) {
    String given = map.text("java");
    String javaName =
        given.isEmpty() ? JavaWords.camel(NameRules.without(source.id(), name)) : given;
    if (!NameRules.isJavaName(javaName) || !isFree.test(javaName)) {
      map.problem(
          "java",
          "invalid or reserved Java method name " + javaName,
          "set another with \"java: …\"");
    }
    return javaName;
  }

  private String name(YamlMap group) {
    String type = group.text("type");
    String name = nameFromId(group, type + ".");
    names.check(source, type, name, group.at());
    for (String key : List.of("name", "metric_name")) {
      if (group.has(key) && !group.text(key).equals(name)) {
        group.problem(key, "the name differs from the id", "name it " + name);
      }
    }
    return name;
  }

  static String nameFromId(YamlMap map, String prefix) {
    String id = map.required("id");
    if (!id.startsWith(prefix)) {
      map.problem("id", "the id must begin with " + prefix, "write " + prefix + "<name>");
      return id;
    }
    return id.substring(prefix.length());
  }

  /** The former names of its attributes. */
  Stream<RenamedAttribute> renamed(List<SpanDefinition> allSpans) {
    return renamed.stream()
        .flatMap(
            old ->
                old
                    .map("deprecated", List.of("reason", "renamed_to"))
                    .flatMap(this::replacement)
                    .map(
                        now ->
                            new RenamedAttribute(
                                old.text("id"),
                                source.id(),
                                now,
                                allSpans.stream()
                                    .filter(it -> it.has(now.name()))
                                    .map(SpanDefinition::name)
                                    .toList()))
                    .stream());
  }

  private Optional<AttributeDefinition> replacement(YamlMap why) {
    if (!why.required("reason").equals("renamed")) {
      why.problem("reason", "the only supported reason is \"renamed\"", "delete other attributes");
    }
    return attributes.find(source, why, "renamed_to");
  }
}
