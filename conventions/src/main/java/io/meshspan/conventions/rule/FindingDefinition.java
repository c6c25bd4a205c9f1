package io.meshspan.conventions.rule;

import io.meshspan.conventions.yaml.Location;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kind of finding of the diagnosis.
 *
 * @param kind for example {@code slow-follower}
 * @param family "" for a rule of the settings
 * @param title in plain words, such as "Slow disk"
 * @param brief what it means
 * @param note further conditions and exceptions, in Markdown; may be empty
 * @param check what a user should check
 * @param rule the validated keys that say when and how it is reported, as they are written
 * @param evidence the spans that show it, also as they are written
 * @param explains kinds that may be its consequences, beside those that follow from its effects
 * @param lagSeconds how long after the end of a cause it may begin
 * @param at location of its definition
 */
public record FindingDefinition(
    String kind,
    String family,
    String title,
    String brief,
    String note,
    String check,
    Map<String, Object> rule,
    List<Map<String, Object>> evidence,
    List<String> explains,
    double lagSeconds,
    Location at) {
  private static final Pattern SNAKE = Pattern.compile("_(.)");

  public FindingDefinition {
    evidence = List.copyOf(evidence);
    explains = List.copyOf(explains);
  }

  /** Whether its evidence is a finding by itself, without a rule in Java. */
  public boolean isDeclared() {
    return evidence.stream()
        .anyMatch(
            each ->
                !each.containsKey("slow")
                    && InvariantType.of(each).isEmpty()
                    && (each.containsKey("sentence") || rule.containsKey("sentence")));
  }

  /** Its entry in {@code registry.json}, which is also the form that the diagnosis reads. */
  public Map<String, Object> toJson(List<String> consequences) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("title", title);
    json.put("brief", brief);
    json.put("check", check);
    json.put("family", family);
    rule.forEach((key, value) -> json.put(camel(key), value));
    json.put("evidence", withCamelKeys(evidence));
    json.put("explains", consequences);
    json.put("lag", lagSeconds);
    return json;
  }

  private static Object withCamelKeys(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> json = new LinkedHashMap<>();
      map.forEach((key, each) -> json.put(camel(key.toString()), withCamelKeys(each)));
      return json;
    }
    return value instanceof List<?> list
        ? list.stream().map(FindingDefinition::withCamelKeys).toList()
        : value;
  }

  private static String camel(String key) {
    return SNAKE.matcher(key).replaceAll(each -> each.group(1).toUpperCase(Locale.ROOT));
  }

  /** All kinds that may be its consequences. */
  public List<String> consequencesAmong(List<FindingDefinition> all) {
    return all.stream()
        .filter(
            each ->
                explains.contains(each.kind)
                    || (!each.kind.equals(kind)
                        && !Collections.disjoint(effects("causes"), each.effects("follows"))))
        .map(FindingDefinition::kind)
        .toList();
  }

  /** The effects below the key {@code causes} or {@code follows}. */
  public List<String> effects(String key) {
    return rule.get(key) instanceof List<?> list
        ? list.stream().map(Object::toString).toList()
        : List.of();
  }

  /** Returns the number with which a condition compares its attribute, as it is written. */
  public static Optional<Object> boundOf(Map<?, ?> condition) {
    return Stream.of("above", "at_least", "below")
        .filter(condition::containsKey)
        .findFirst()
        .map(condition::get);
  }
}
