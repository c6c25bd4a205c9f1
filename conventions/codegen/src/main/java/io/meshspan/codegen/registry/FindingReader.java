package io.meshspan.codegen.registry;

import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Plain;
import io.meshspan.codegen.registry.FindingDefinition.Evidence;
import io.meshspan.codegen.registry.YamlMap.Word;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads the findings of all files, once the spans that they refer to are known. */
final class FindingReader {
  static final List<String> KEYS =
      YamlMap.keys("id type stability title brief check sentence evidence explains lag");
  private static final List<String> EVIDENCE_KEYS =
      YamlMap.keys("span span_kind attribute is above event slow about");
  private static final Pattern KIND = Pattern.compile("[a-z]+(-[a-z]+)*");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");
  private static final double DEFAULT_LAG_SECONDS = 15;

  private final Problems problems;
  private final Map<String, SpanDefinition> spans = new HashMap<>();

  FindingReader(Problems problems, List<FamilyDefinition> families) {
    this.problems = problems;
    families.forEach(family -> family.spans().forEach(span -> spans.put(span.name(), span)));
  }

  List<FindingDefinition> read(List<YamlMap> groups) {
    List<FindingDefinition> findings = groups.stream().map(this::finding).toList();
    Set<String> kinds = new HashSet<>();
    for (FindingDefinition finding : findings) {
      if (!kinds.add(finding.kind())) {
        problems.add(finding.at(), "duplicate finding " + finding.kind(), "rename one of them");
      }
    }
    for (YamlMap group : groups) {
      for (Word kind : group.words("explains")) {
        if (!kinds.contains(kind.text())) {
          problems.add(kind.at(), "unknown finding \"" + kind.text() + "\"", "define it");
        }
      }
    }
    return findings;
  }

  private FindingDefinition finding(YamlMap map) {
    String kind = FileReader.nameFromId(map, "finding.");
    if (!KIND.matcher(kind).matches()) {
      map.problem("id", "\"" + kind + "\" is not kebab-case", "write it like out-of-gas");
    }
    map.required("stability");
    List<Evidence> evidence = new ArrayList<>();
    for (Node node : map.list("evidence")) {
      YamlMap.of(problems, map.at().file(), node, "evidence", EVIDENCE_KEYS)
          .flatMap(each -> evidence(each, map))
          .ifPresent(evidence::add);
    }
    if (map.has("sentence") && map.list("evidence").isEmpty()) {
      map.problem("sentence", "a sentence needs evidence", "list the spans that show it");
    }
    return new FindingDefinition(
        kind,
        map.has("title") ? map.text("title") : kind,
        map.required("brief"),
        map.required("check"),
        map.text("sentence"),
        evidence,
        map.words("explains").stream().map(Word::text).toList(),
        map.number("lag", DEFAULT_LAG_SECONDS),
        map.at());
  }

  private Optional<Evidence> evidence(YamlMap map, YamlMap finding) {
    SpanDefinition span = spans.get(map.required("span"));
    if (span == null) {
      map.problem("span", "unknown span \"" + map.text("span") + "\"", "define it");
      return Optional.empty();
    }
    if (Stream.of("attribute", "event", "slow").filter(map::has).count() > 1) {
      map.problem("span", "more than one of attribute, event and slow", "list them separately");
    }
    if (Stream.of("is", "above").filter(map::has).count() != (map.has("attribute") ? 1 : 0)) {
      map.problem("attribute", "an attribute needs either is or above", "add or remove one");
    }
    map.words("span_kind")
        .forEach(word -> map.constant(word, "span kind", SpanDefinition.Kind.values()));
    Map<String, AttributeDefinition> attributes = attributes(span, map);
    find(map, "attribute", attributes).ifPresent(attribute -> checkValue(map, attribute));
    if (!map.text("slow").equals("duration")
        && find(map, "slow", attributes).filter(each -> !each.unit().equals("s")).isPresent()) {
      map.problem("slow", "the attribute is not in seconds", "choose another, or duration");
    }
    if (!map.text("about").equals("mesh")) {
      var unused = find(map, "about", attributes);
    }
    checkSentence(finding, map.has("slow") ? Set.of("value", "others") : attributes.keySet());
    return Optional.of(
        new Evidence(
            span.name(),
            map.text("span_kind"),
            map.text("attribute"),
            map.text("is"),
            map.has("above") ? OptionalDouble.of(map.number("above", 0)) : OptionalDouble.empty(),
            map.text("event"),
            map.text("slow"),
            map.text("about")));
  }

  /** The attributes of the span, and of the event if the evidence is one. */
  private static Map<String, AttributeDefinition> attributes(SpanDefinition span, YamlMap map) {
    List<AttributeUse> uses = new ArrayList<>(span.attributes());
    if (map.has("event")) {
      span.events().stream()
          .filter(event -> event.name().equals(map.text("event")))
          .findFirst()
          .ifPresentOrElse(
              event -> uses.addAll(event.attributes()),
              () -> map.problem("event", span.name() + " has no such event", "add it there"));
    }
    Map<String, AttributeDefinition> attributes = new HashMap<>();
    uses.forEach(use -> attributes.put(use.attribute().name(), use.attribute()));
    return attributes;
  }

  private static Optional<AttributeDefinition> find(
      YamlMap map, String key, Map<String, AttributeDefinition> attributes) {
    if (map.has(key) && !attributes.containsKey(map.text(key))) {
      map.problem(key, "the span has no attribute " + map.text(key), "name one that it has");
    }
    return Optional.ofNullable(attributes.get(map.text(key)));
  }

  private static void checkValue(YamlMap map, AttributeDefinition attribute) {
    if (map.has("above") && !attribute.type().isNumber()) {
      map.problem("above", attribute.name() + " is not a number", "use is");
    }
    List<String> values = attribute.type() == Plain.BOOLEAN ? List.of("true", "false") : List.of();
    if (attribute.type() instanceof Enumeration enumeration) {
      values = enumeration.members().stream().map(AttributeType.Member::value).toList();
    }
    if (map.has("is") && !values.isEmpty() && !values.contains(map.text("is"))) {
      map.problem("is", "unknown value", "use one of " + String.join(", ", values));
    }
  }

  private static void checkSentence(YamlMap finding, Set<String> known) {
    PLACEHOLDER
        .matcher(finding.text("sentence"))
        .results()
        .filter(each -> !each.group(1).equals("subject") && !known.contains(each.group(1)))
        .forEach(
            each ->
                finding.problem(
                    "sentence",
                    "unknown placeholder " + each.group(),
                    "use {subject} or an attribute; for slow spans {value} and {others}"));
  }
}
