package io.meshspan.conventions.rule;

import static io.meshspan.conventions.rule.RuleOrigin.BUILT_IN;
import static io.meshspan.conventions.rule.RuleOrigin.FAMILY;
import static io.meshspan.conventions.rule.RuleOrigin.SETTINGS;
import static io.meshspan.conventions.yaml.Spelling.quote;
import static io.meshspan.conventions.yaml.YamlMap.keys;

import io.meshspan.conventions.rule.DeclaredSpan.Attribute;
import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.conventions.yaml.Quantity.Unit;
import io.meshspan.conventions.yaml.Spelling;
import io.meshspan.conventions.yaml.YamlMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reports why an entry of a rule's evidence cannot fire, or would give a wrong sentence. Users may
 * name spans and attributes that no family declares; the diagnosis then says if they never arrive.
 */
final class EvidenceCheck {
  private final RuleOrigin origin;
  private final Map<String, DeclaredSpan> spans;
  private final YamlMap rule;
  private final YamlMap evidence;
  private final String span;
  private final Map<String, Attribute> attributes;

  EvidenceCheck(
      RuleOrigin origin, Map<String, DeclaredSpan> spans, YamlMap rule, YamlMap evidence) {
    this.origin = origin;
    this.spans = spans;
    this.rule = rule;
    this.evidence = evidence;
    this.span = evidence.required("span");
    this.attributes =
        spans.containsKey(span)
            ? spans.get(span).attributesWith(evidence.text("event"))
            : DeclaredSpan.OF_EVERY_SPAN;
  }

  void check() {
    if (!spans.containsKey(span)) {
      checkUndeclaredSpan();
    } else if (evidence.has("event")) {
      expect(evidence, "event", "event", evidence.text("event"), spans.get(span).events().keySet());
    }
    if (RuleParser.CONDITION_KEYS.stream().anyMatch(evidence::has)) {
      checkCondition(evidence);
    }
    Stream.of("and", "unless", "writes")
        .flatMap(key -> evidence.maps(key, RuleParser.CONDITION_KEYS).stream())
        .forEach(
            each -> {
              if (each.keySet().isEmpty()) {
                origin.refuseUnless(
                    FAMILY, each, "attribute", "an empty condition always holds", "remove it");
              } else {
                checkCondition(each);
              }
            });
    if (evidence.has("slow")) {
      checkSlow();
    }
    checkInvariant();
    YamlMap subject = evidence.has("about") ? evidence : rule;
    subject.texts("about").stream()
        .filter(name -> !name.equals("mesh"))
        .forEach(name -> find(subject, "about", name));
    evidence.texts("measure").forEach(name -> find(evidence, "measure", name));
    find(rule, "same", rule.text("same"));
    find(rule, "changing", rule.text("changing"));
    checkSentence(evidence.has("sentence") ? evidence : rule);
  }

  /** An application's own span may have a family's prefix, such as {@code ledger.post}. */
  private void checkUndeclaredSpan() {
    List<String> ofFamily = spans.keySet().stream().filter(this::hasPrefixOfSpan).sorted().toList();
    Optional<String> nearest = Spelling.nearest(span, spans.keySet());
    boolean isTypo = nearest.isPresent() || (origin == FAMILY && !ofFamily.isEmpty());
    if (!span.isEmpty() && (origin == BUILT_IN || (isTypo && !span.contains("*")))) {
      expect(evidence, "span", "span", span, nearest.map(List::of).orElse(ofFamily));
    }
  }

  private boolean hasPrefixOfSpan(String name) {
    return span.contains(".") && name.startsWith(span.substring(0, span.indexOf('.') + 1));
  }

  private void expect(YamlMap map, String key, String what, String name, Collection<String> known) {
    if (!known.contains(name)) {
      String message = "unknown " + what + " " + quote(name);
      origin.refuseUnless(SETTINGS, map, key, message, Spelling.advice(name, new TreeSet<>(known)));
    }
  }

  /** Returns a declared attribute. One from another namespace may be the resource's. */
  private Optional<Attribute> find(YamlMap map, String key, String name) {
    if (!name.isEmpty()
        && spans.containsKey(span)
        && (origin == BUILT_IN
            || !name.contains(".")
            || hasPrefixOfSpan(name)
            || Spelling.nearest(name, attributes.keySet()).isPresent())) {
      expect(map, key, "attribute", name, attributes.keySet());
    }
    return Optional.ofNullable(attributes.get(name));
  }

  private void checkCondition(YamlMap map) {
    String name = map.required("attribute");
    List<String> comparisons = keys("is above at_least below");
    List<String> given = comparisons.stream().filter(map::has).toList();
    if (given.size() != 1) {
      map.problem(
          "attribute",
          "an attribute needs one comparison",
          "use one of " + String.join(", ", comparisons));
      return;
    }
    find(map, "of", map.text("of"));
    Optional<Attribute> attribute = find(map, "attribute", name);
    if (map.has("is")) {
      checkValue(map, attribute.map(Attribute::values).orElse(List.of()));
    } else if (attribute.filter(each -> !each.isNumber()).isPresent()) {
      mismatch(map, "attribute", name, name + " is not a number", "use is");
    } else {
      String key = given.get(0);
      Quantity.parse(map.text(key)).ifPresent(it -> checkUnit(map, key, it.unit(), attribute));
    }
  }

  private void checkValue(YamlMap map, List<String> values) {
    String value = map.text("is");
    if (map.has("of")) {
      origin.refuseUnless(
          FAMILY, map, "of", "a share is a number", "compare it with above, at_least or below");
    } else if (value.isEmpty()) {
      origin.refuseUnless(FAMILY, map, "is", "an empty value never matches", "write \"*\" for any");
    } else if (!values.isEmpty()
        && values.stream().noneMatch(each -> Wildcards.matches(value, each))) {
      mismatch(
          map,
          "is",
          map.text("attribute"),
          "unknown value " + quote(value),
          Spelling.advice(value, values));
    }
  }

  /**
   * Reports a test that does not suit its attribute. Families were never refused for those of every
   * span.
   */
  private void mismatch(YamlMap map, String key, String attribute, String message, String advice) {
    boolean isOfEverySpan = DeclaredSpan.OF_EVERY_SPAN.containsKey(attribute);
    origin.refuseUnless(isOfEverySpan ? origin : SETTINGS, map, key, message, advice);
  }

  /** A threshold is converted to seconds, bytes or a share, whatever the attribute's unit. */
  private void checkUnit(YamlMap map, String key, Unit unit, Optional<Attribute> attribute) {
    String name = map.text("attribute");
    String threshold = key + ": " + map.text(key);
    if (map.has("of")) {
      if (unit == Unit.TIME || unit == Unit.SIZE) {
        origin.warn(map, key, threshold + " is compared with a share", "write one such as 90%");
      }
    } else if (name.equals("duration")) {
      if (unit != Unit.TIME) {
        String message = threshold + (unit == Unit.NUMBER ? " means seconds" : " is no time");
        origin.refuseUnless(FAMILY, map, key, message, "write a time with its unit, such as 500ms");
      }
    } else if (attribute.filter(each -> !isIn(each, unit)).isPresent()) {
      String actual = attribute.get().unit();
      origin.warn(
          map,
          key,
          threshold
              + " does not suit "
              + name
              + ", which "
              + (actual.isEmpty() ? "has no unit" : "is in " + actual),
          "write a plain number");
    }
  }

  private static boolean isIn(Attribute attribute, Unit unit) {
    return switch (unit) {
      case NUMBER -> true;
      case TIME -> attribute.unit().equals("s");
      case SIZE -> attribute.unit().startsWith("By");
      case SHARE -> attribute.type().equals("double") && attribute.unit().matches("1?");
    };
  }

  private void checkSlow() {
    if (evidence.has("attribute") || evidence.has("event")) {
      evidence.problem("slow", "slow with an attribute or an event", "list them separately");
    }
    if (evidence.has("and") || evidence.has("unless")) {
      origin.warn(evidence, "slow", "slow ignores \"and\" and \"unless\"", "remove them");
    }
    if (find(evidence, "slow", evidence.required("slow"))
        .filter(it -> !isIn(it, Unit.TIME))
        .isPresent()) {
      mismatch(
          evidence,
          "slow",
          evidence.text("slow"),
          "the attribute is not in seconds",
          "choose another, or duration");
    }
  }

  private List<InvariantType> invariants() {
    return Stream.of(InvariantType.values()).filter(each -> evidence.has(each.key())).toList();
  }

  private void checkInvariant() {
    if (invariants().isEmpty()) {
      refuse(evidence, "per group members durable writes", "an entry without an invariant");
      return;
    }
    InvariantType type = invariants().get(0);
    String key = type.key();
    invariants().stream()
        .skip(1)
        .forEach(
            it -> evidence.problem(it.key(), "two invariants in one entry", "list them apart"));
    refuse(evidence, "event slow about measure urgent", key);
    Stream.concat(
            Stream.of(evidence),
            Stream.of("and", "unless", "writes")
                .flatMap(each -> evidence.maps(each, RuleParser.CONDITION_KEYS).stream()))
        .forEach(each -> refuse(each, "of above at_least below", key));
    evidence.texts("per").forEach(name -> find(evidence, "per", name));
    find(evidence, "group", evidence.text("group"));
    Optional<Attribute> members = find(evidence, "members", evidence.text("members"));
    if (members.filter(each -> !each.type().equals("string[]")).isPresent()) {
      evidence.problem("members", "members is no list of strings", "name the list of peers' IDs");
    }
    String name = evidence.required(key);
    Optional<Attribute> compared = find(evidence, key, name);
    if (evidence.texts("per").contains(name) || evidence.text("group").equals(name)) {
      evidence.problem(key, name + " is part of its own key", "remove it from per or group");
    }
    if (type.isOrdered() && compared.filter(each -> !each.isNumber()).isPresent()) {
      evidence.problem(key, name + " is not a number", "choose another attribute");
    }
    refuse(evidence, type == InvariantType.NEVER_DECREASES ? "" : "durable", key);
    refuse(evidence, type == InvariantType.NEVER_STALE ? "members" : "writes", key);
    if (type == InvariantType.CONVERGES && !rule.has("for")) {
      evidence.problem(key, "converges needs a time", "add \"for: 30s\" to the rule");
    }
    // Other evidence of the rule may use these keys.
    if (rule.maps("evidence").size() == 1) {
      refuse(rule, "about about_type per_node changing spacing hint_for per_minute", key);
      refuse(rule, type == InvariantType.UNIQUE ? "" : "rising", key);
      refuse(rule, type == InvariantType.CONVERGES ? "reports" : "for gap same", key);
      refuse(rule, type.isOrdered() ? "reports" : "", key);
    }
  }

  private static void refuse(YamlMap map, String keys, String owner) {
    keys(keys).stream()
        .filter(map::has)
        .forEach(key -> map.problem(key, key + " does not apply to " + owner, "remove it"));
  }

  private void checkSentence(YamlMap map) {
    String sentence = map.text("sentence").replaceAll("\\s+", " ");
    if (Placeholder.hasStrayBrace(sentence)) {
      origin.refuseUnless(
          FAMILY, map, "sentence", "the sentence has a stray brace", "write a value as {subject}");
    }
    for (Placeholder each : Placeholder.allIn(sentence).toList()) {
      List<String> formats = keys("number time MiB");
      if (!each.format().isEmpty() && !formats.contains(each.format())) {
        map.problem(
            "sentence",
            "unknown format " + quote(each.format()),
            Spelling.advice(each.format(), formats));
      }
      if (each.isOfInvariant() && !invariants().isEmpty()) {
        continue;
      }
      if (!evidence.has("slow")) {
        each.attributes().forEach(name -> find(map, "sentence", name));
      } else if (!keys("subject value others").contains(each.name())) {
        map.problem(
            "sentence",
            "unknown placeholder " + quote(each.name()),
            "with slow, use subject, value or others");
      }
    }
  }
}
