package io.meshspan.codegen.registry;

import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Member;
import io.meshspan.codegen.registry.AttributeType.Plain;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads attribute definitions. */
final class AttributeReader {
  private static final List<String> KEYS =
      YamlMap.keys(
          "id type brief note unit min max examples java java_enum sensitive strict outcome"
              + " stability");
  private static final List<String> STRICT_RULES =
      YamlMap.keys("keep code hash partition label text stack setting drop");
  private static final List<String> MEMBER_KEYS =
      YamlMap.keys("id value error brief note stability");

  private final Problems problems;
  private final String file;
  private final String family;
  private final List<SystemDefinition> systems;

  AttributeReader(Problems problems, String file, String family, List<SystemDefinition> systems) {
    this.problems = problems;
    this.file = file;
    this.family = family;
    this.systems = systems;
  }

  Optional<AttributeDefinition> read(Node node) {
    return YamlMap.of(problems, file, node, "an attribute", KEYS).map(this::attribute);
  }

  private AttributeDefinition attribute(YamlMap map) {
    String name = map.required("id");
    AttributeType type = type(map, name);
    AttributeDefinition.Range range =
        new AttributeDefinition.Range(
            map.number("min", Double.NEGATIVE_INFINITY),
            map.number("max", Double.POSITIVE_INFINITY));
    if (range.min() > range.max()) {
      map.problem("max", "max is less than min", "swap them");
    }
    if (!range.equals(AttributeDefinition.Range.ANY) && !type.isNumber()) {
      map.problem("min", "only numbers have min and max", "remove them");
    }
    if (map.has("unit") && !type.isNumber()) {
      map.problem("unit", "only numbers have a unit", "remove it");
    }
    Descriptions text = new Descriptions(map.required("brief"), map.text("note"), "", "");
    return new AttributeDefinition(
        name,
        family,
        javaName(map, name),
        type,
        text,
        map.text("unit"),
        range,
        examples(map, name, type, range),
        isOutcome(map, type),
        map.flag("sensitive"),
        strict(map, type),
        map.at());
  }

  private static String strict(YamlMap map, AttributeType type) {
    String rule = map.text("strict");
    if (!rule.isEmpty() && !(type instanceof Plain && type.word().startsWith("string"))) {
      map.problem("strict", "only strings have a rule for strict privacy", "remove it");
    } else if (!rule.isEmpty() && !STRICT_RULES.contains(rule)) {
      map.problem(
          "strict", "unknown rule \"" + rule + "\"", "use " + String.join(", ", STRICT_RULES));
    }
    return rule;
  }

  private static boolean isOutcome(YamlMap map, AttributeType type) {
    boolean outcome = map.flag("outcome");
    if (outcome && !(type instanceof Enumeration)) {
      map.problem("outcome", "an outcome must be an enumeration", "give its type members");
    }
    if (outcome && map.flag("sensitive")) {
      map.problem(
          "sensitive",
          "an outcome is a metric label, which is not redacted",
          "remove sensitive or outcome");
    }
    return outcome;
  }

  private String javaName(YamlMap map, String name) {
    String given = map.text("java");
    if (!given.isEmpty()) {
      return given;
    }
    return map.flag("outcome") ? "outcome" : JavaWords.camel(NameRules.without(family, name));
  }

  private AttributeType type(YamlMap map, String name) {
    Optional<Node> node = map.node("type");
    if (node.isEmpty()) {
      map.problem("type", "type is missing", "add a line \"type: string\"");
      return Plain.STRING;
    }
    if (node.get() instanceof MappingNode) {
      return YamlMap.of(
              problems, file, node.get(), "a type", List.of("members", "protocols_of_systems"))
          .map(members -> enumeration(map, members, name))
          .orElseThrow();
    }
    String word = map.text("type");
    for (Plain plain : Plain.values()) {
      if (plain.word().equals(word)) {
        if (map.has("java_enum")) {
          map.problem("java_enum", "only enumerations have java_enum", "remove it");
        }
        return plain;
      }
    }
    map.problem(
        "type",
        "unknown type \"" + word + "\"",
        "use string, int, double, boolean, string[], int[] or a mapping with members");
    return Plain.STRING;
  }

  private AttributeType enumeration(YamlMap map, YamlMap type, String name) {
    List<Member> members = new ArrayList<>();
    Set<String> values = new HashSet<>();
    for (Node node : type.list("members")) {
      YamlMap.of(problems, file, node, "a member", MEMBER_KEYS)
          .ifPresent(member -> addMember(member, values, members));
    }
    if (type.flag("protocols_of_systems")) {
      systems.stream()
          .flatMap(system -> system.raft().stream())
          .forEach(raft -> members.add(new Member(raft.protocol(), raft.brief(), false)));
    }
    if (members.isEmpty()) {
      type.problem("members", "an enumeration needs members", "list them with id, value and brief");
    }
    if (!map.flag("outcome") && members.stream().anyMatch(Member::isError)) {
      map.problem(
          "id", "only an outcome has members that are errors", "add a line \"outcome: true\"");
    }
    String given = map.text("java_enum");
    String javaName = given.isEmpty() ? JavaWords.pascal(NameRules.without(family, name)) : given;
    if (!NameRules.isFreeType(javaName)) {
      map.problem(
          map.has("java_enum") ? "java_enum" : "id",
          "invalid or reserved Java enum name " + javaName,
          "choose another name with \"java_enum: …\"");
    }
    return new Enumeration(javaName, members);
  }

  private static void addMember(YamlMap member, Set<String> values, List<Member> members) {
    String id = member.required("id");
    String value = member.has("value") ? member.text("value") : id;
    if (!NameRules.isWord(id)) {
      member.problem("id", "\"" + id + "\" is not snake_case", "write it like timed_out");
    }
    if (!id.equals(value)) {
      member.problem("value", "value differs from id", "use the recorded value for both");
    }
    if (!values.add(value)) {
      member.problem("value", "duplicate member " + value, "remove one of them");
    }
    members.add(new Member(value, member.required("brief"), member.flag("error")));
  }

  private List<Object> examples(
      YamlMap map, String name, AttributeType type, AttributeDefinition.Range range) {
    List<Node> nodes = map.list("examples");
    if (nodes.isEmpty() && type instanceof Enumeration enumeration) {
      return enumeration.members().stream().limit(1).<Object>map(Member::value).toList();
    }
    if (nodes.isEmpty()) {
      map.problem("examples", "examples are missing", "add a line \"examples: [ … ]\"");
    }
    List<Object> examples = new ArrayList<>();
    for (Node node : nodes) {
      Optional<Object> example = Examples.parse(node, type);
      if (example.isEmpty()) {
        problems.add(
            Problems.locate(file, node),
            "an example of " + name + " is not of type " + type.word(),
            "quote strings, but not numbers");
      } else if (example.get() instanceof Number number && !range.contains(number.doubleValue())) {
        problems.add(
            Problems.locate(file, node),
            "an example of " + name + " is out of its range",
            "choose one within min and max");
      } else {
        examples.add(example.get());
      }
    }
    return examples;
  }
}
