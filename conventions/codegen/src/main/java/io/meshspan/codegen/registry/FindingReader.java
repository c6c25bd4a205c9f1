package io.meshspan.codegen.registry;

import static io.meshspan.codegen.registry.FindingDefinition.OF_EVERY_SPAN;

import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Plain;
import io.meshspan.codegen.registry.YamlMap.Word;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the findings of all files, once the spans that they refer to are known. */
final class FindingReader {
  private static final String TIMES = "for spacing gap keep hint_for";
  private static final String RULE =
      "sentence words about about_type per_node same rising confidence threshold threshold_of reports per_minute role severity next causes follows follows_any precision builds_up "
          + TIMES;
  static final List<String> KEYS =
      YamlMap.keys("id type stability title brief note check evidence explains lag " + RULE);
  private static final String CONDITION = "attribute of is above at_least below";
  private static final List<String> EVIDENCE_KEYS =
      YamlMap.keys(
          "span span_kind " + CONDITION + " and unless event slow about measure sentence urgent");

  private static final List<String> EFFECTS =
      YamlMap.keys(
          "crash downtime disconnect isolation latency errors pressure no-consensus under-replication backlog");
  private static final List<String> OF_EPISODE =
      YamlMap.keys("subject node nodes lasted first peak");
  private static final List<String> NAMES = YamlMap.keys("{subject} {node} {nodes} {cluster}");
  private static final Pattern BRACES = Pattern.compile("\\{[^{}]*}|[{}]");
  private static final Pattern KIND = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{([^{}]*?)(?::(?:number|time|MiB))?(?:\\|[^{}]*)?}");
  private static final double DEFAULT_LAG_SECONDS = 15;

  private final Problems problems;
  private final Map<String, SpanDefinition> spans = new HashMap<>();

  FindingReader(Problems problems, List<FamilyDefinition> families) {
    this.problems = problems;
    families.forEach(family -> family.spans().forEach(span -> spans.put(span.name(), span)));
  }

  List<FindingDefinition> read(List<YamlMap> builtIn, List<YamlMap> own) {
    own.forEach(FindingReader::checkCanFire);
    List<YamlMap> groups = Stream.concat(builtIn.stream(), own.stream()).toList();
    List<FindingDefinition> findings = groups.stream().map(this::finding).toList();
    Set<String> kinds = new HashSet<>();
    for (FindingDefinition finding : findings) {
      if (!kinds.add(finding.kind())) {
        problems.add(
            finding.at(),
            "duplicate finding " + finding.kind(),
            "rename it, for example to "
                + finding.family().replace('_', '-')
                + "-"
                + finding.kind());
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

  /** Only built-in kinds can have a rule in Java. */
  private static void checkCanFire(YamlMap map) {
    List<YamlMap> evidence = map.maps("evidence", EVIDENCE_KEYS);
    if (map.text("sentence").isEmpty()
        && (evidence.isEmpty()
            || evidence.stream().anyMatch(each -> each.text("sentence").isEmpty()))) {
      map.problem("id", "it would never be reported", "give it a sentence and evidence");
    }
  }

  private FindingDefinition finding(YamlMap map) {
    String kind = FileReader.nameFromId(map, "finding.");
    if (!KIND.matcher(kind).matches()) {
      map.problem("id", "\"" + kind + "\" is not kebab-case", "write it like out-of-gas");
    }
    checkRule(map);
    List<YamlMap> evidence = map.maps("evidence", EVIDENCE_KEYS);
    evidence.forEach(each -> checkEvidence(each, map));
    if (map.has("sentence") && evidence.isEmpty()) {
      map.problem("sentence", "a sentence needs evidence", "list the spans that show it");
    }
    // A system's finding belongs to the family of its spans.
    String file = RegistrySource.idOf(map.at().file());
    String family =
        file.equals("system") && !evidence.isEmpty()
            ? evidence.get(0).text("span").split("\\.", -1)[0]
            : file;
    return new FindingDefinition(
        kind,
        family,
        map.has("title") ? map.text("title") : kind,
        map.required("brief"),
        map.text("note"),
        map.required("check"),
        map.plain(YamlMap.keys(RULE)),
        evidence.stream().map(each -> each.plain(EVIDENCE_KEYS)).toList(),
        map.words("explains").stream().map(Word::text).toList(),
        map.number("lag", DEFAULT_LAG_SECONDS),
        map.at());
  }

  private void checkRule(YamlMap map) {
    checkForm(map, TIMES, "\\d{1,9}(ms|s|m|h|d)", "write a time with its unit, such as 90s");
    checkForm(map, "reports per_minute", "[1-9]\\d{0,8}", "write a whole number");
    checkForm(map, "per_node rising builds_up follows_any", "true|false", "write true");
    checkForm(
        map,
        "confidence",
        "possible|likely|very_likely|certain",
        "write possible, likely, very_likely or certain");
    checkForm(map, "role", "change|load|fault|harm", "write change, load, fault or harm");
    checkForm(map, "severity", "critical|warning|info", "write critical, warning or info");
    checkForm(map, "precision", "\\d{1,9}", "write a whole number of seconds");
    Stream.of("causes", "follows").forEach(map::list); // reports a value that is no list
    for (Word effect :
        Stream.of("causes", "follows").flatMap(key -> map.words(key).stream()).toList()) {
      if (!EFFECTS.contains(effect.text())) {
        problems.add(
            effect.at(),
            "unknown effect \"" + effect.text() + "\"",
            "use one of " + String.join(", ", EFFECTS));
      }
    }
    String types = "node|service|dependency|resource|client|consumer-group|topic|table";
    checkForm(map, "about_type", types, "use one of " + types.replace("|", ", "));
    checkQuantities(map, List.of("threshold"));
    checkNames(map, "next");
  }

  /** Checks a next step or a command, whose placeholders are the names of a finding. */
  static void checkNames(YamlMap map, String key) {
    BRACES
        .matcher(map.text(key))
        .results()
        .filter(each -> !NAMES.contains(each.group()))
        .forEach(
            each ->
                map.problem(
                    key, "unknown placeholder " + each.group(), "use " + String.join(", ", NAMES)));
  }

  private static void checkForm(YamlMap map, String keys, String pattern, String advice) {
    for (var each : map.plain(YamlMap.keys(keys)).entrySet()) {
      if (!each.getValue().toString().matches(pattern)) {
        map.problem(each.getKey(), "invalid " + each.getKey(), advice);
      }
    }
  }

  /** The diagnosis would read a list at these keys as no condition at all. */
  private static void checkStrings(YamlMap map, String keys) {
    YamlMap.keys(keys).forEach(map::text);
  }

  private static void checkQuantities(YamlMap map, List<String> keys) {
    for (var each : map.plain(keys).entrySet()) {
      if (Quantities.valueOf(each.getValue()).isEmpty()) {
        map.problem(
            each.getKey(), "invalid " + each.getKey(), "write it like 20, 90s, 25% or 1GiB");
      }
    }
  }

  private void checkEvidence(YamlMap map, YamlMap finding) {
    SpanDefinition span = spans.get(map.required("span"));
    if (span == null) {
      map.problem("span", "unknown span \"" + map.text("span") + "\"", "define it");
      return;
    }
    if (map.has("slow") && (map.has("attribute") || map.has("event"))) {
      map.problem("span", "slow with an attribute or an event", "list them separately");
    }
    checkStrings(map, "span_kind slow");
    checkStrings(finding, "same");
    checkForm(map, "urgent", "true|false", "write true");
    map.words("span_kind")
        .forEach(word -> map.constant(word, "span kind", SpanDefinition.Kind.values()));
    Map<String, AttributeDefinition> attributes = attributes(span, map);
    checkCondition(map, attributes);
    Stream.of("and", "unless")
        .flatMap(key -> map.maps(key, YamlMap.keys(CONDITION)).stream())
        .forEach(each -> checkCondition(each, attributes));
    if (find(map, "slow", attributes).stream().anyMatch(each -> !each.unit().equals("s"))) {
      map.problem("slow", "the attribute is not in seconds", "choose another, or duration");
    }
    find(map.has("about") ? map : finding, "about", attributes);
    find(map, "measure", attributes);
    find(finding, "same", attributes);
    Set<String> placeholders = new HashSet<>(attributes.keySet());
    placeholders.addAll(OF_EVERY_SPAN);
    placeholders.addAll(OF_EPISODE);
    checkSentence(
        map.has("sentence") ? map : finding,
        map.has("slow") ? Set.of("subject", "value", "others") : placeholders);
  }

  private static void checkCondition(YamlMap map, Map<String, AttributeDefinition> attributes) {
    if (Stream.of("is", "above", "at_least", "below").filter(map::has).count()
        != (map.has("attribute") ? 1 : 0)) {
      map.problem(
          "attribute",
          "an attribute needs either is or above, at_least or below",
          "add or remove one");
    }
    checkStrings(map, "attribute of is");
    checkQuantities(map, FindingDefinition.COMPARISONS);
    find(map, "of", attributes);
    find(map, "attribute", attributes).forEach(attribute -> checkValue(map, attribute));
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

  /** Returns the span's attributes that a key names, and reports unknown ones. */
  private static List<AttributeDefinition> find(
      YamlMap map, String key, Map<String, AttributeDefinition> attributes) {
    List<String> names = map.words(key).stream().map(Word::text).toList();
    for (String name : names) {
      boolean isMesh = key.equals("about") && name.equals("mesh");
      if (!attributes.containsKey(name) && !OF_EVERY_SPAN.contains(name) && !isMesh) {
        map.problem(key, "the span has no attribute " + name, "name one that it has");
      }
    }
    return names.stream().filter(attributes::containsKey).map(attributes::get).toList();
  }

  static void checkValue(YamlMap map, AttributeDefinition attribute) {
    if (FindingDefinition.COMPARISONS.stream().anyMatch(map::has) && !attribute.type().isNumber()) {
      map.problem("attribute", attribute.name() + " is not a number", "use is");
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
        .filter(each -> !known.containsAll(List.of(each.group(1).split(" of ", 2))))
        .forEach(
            each ->
                finding.problem(
                    "sentence",
                    "unknown placeholder " + each.group(),
                    "use {subject} or an attribute; for slow spans {value} and {others}"));
  }
}
