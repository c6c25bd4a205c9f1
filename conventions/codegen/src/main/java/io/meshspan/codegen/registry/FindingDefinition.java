package io.meshspan.codegen.registry;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A kind of finding of the diagnosis.
 *
 * @param kind for example {@code slow-follower}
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
  /** The keys that compare an attribute with a number. */
  public static final List<String> COMPARISONS = List.of("above", "at_least", "below");

  /** What evidence may name beside the attributes of its span. */
  public static final List<String> OF_EVERY_SPAN =
      List.of("duration", "status", "service.name", "mesh.node.id");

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
                    && (each.containsKey("sentence") || rule.containsKey("sentence")));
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
    return COMPARISONS.stream().filter(condition::containsKey).findFirst().map(condition::get);
  }
}
