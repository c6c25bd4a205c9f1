package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.conventions.rule.Placeholder;
import io.meshspan.conventions.yaml.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A kind of finding, as it is declared. The manual's page on rules describes the form.
 *
 * @param title in plain words, such as "Crashed"
 * @param next the next step, with placeholders for the finding's names; "" if it has none
 * @param severity that of its alerts; a hint is always {@link Severity#INFO}
 * @param aboutType the type of the subjects that attributes name, such as {@code client}
 * @param isPerNode whether the fault must last on one node
 * @param same an attribute whose change begins a new episode, or ""
 * @param changing an attribute that must differ from that of the last report, or ""
 * @param isRising whether a falling value begins a new episode
 * @param words for each attribute, what sentences say for its values
 */
public record FindingKind(
    String name,
    String title,
    String check,
    String next,
    Role role,
    Severity severity,
    List<Evidence> evidence,
    Causality causality,
    Limits limits,
    Confidence confidence,
    String aboutType,
    boolean isPerNode,
    String same,
    String changing,
    boolean isRising,
    JsonNode words) {

  /** Reads a validated declaration, in the form of {@code registry.json}. */
  public static FindingKind of(String name, JsonNode json) {
    return new FindingKind(
        name,
        json.path("title").asText(name),
        json.path("check").asText(),
        json.path("next").asText(),
        Role.valueOf(json.path("role").asText("fault").toUpperCase(Locale.ROOT)),
        Severity.valueOf(json.path("severity").asText("warning").toUpperCase(Locale.ROOT)),
        json.path("evidence").valueStream().map(each -> Evidence.of(each, json)).toList(),
        Causality.of(json),
        Limits.of(json),
        Confidence.valueOf(json.path("confidence").asText("certain").toUpperCase(Locale.ROOT)),
        json.path("aboutType").asText("node"),
        json.path("perNode").asBoolean()
            || json.has("same")
            || json.has("changing")
            || json.path("rising").asBoolean(),
        json.path("same").asText(),
        json.path("changing").asText(),
        json.path("rising").asBoolean(),
        json.path("words"));
  }

  /** Whether a finding of another kind may be its consequence. */
  public boolean mayCause(FindingKind other) {
    return causality.explains().contains(other.name)
        || (!name.equals(other.name) && causality.hasEffectOn(other.causality));
  }

  /** The default that settings may replace. Declared evidence must agree on it. */
  public Optional<Quantity> threshold() {
    List<Quantity> bounds =
        declared().stream().flatMap(each -> each.condition().bound().stream()).distinct().toList();
    return Optional.ofNullable(
        bounds.size() == 1 ? bounds.get(0) : limits.given().get(Limit.THRESHOLD));
  }

  /**
   * The attributes without which an entry of its evidence cannot fire, or has a gap in its
   * sentence. One name of each inner list is enough.
   */
  public List<List<String>> attributesNeededBy(Evidence entry) {
    Stream<String> tested =
        Stream.concat(Stream.of(entry.condition()), entry.and().stream())
            .flatMap(each -> Stream.of(each.attribute(), each.whole()));
    // Parentheses leave out what is missing.
    Stream<String> shown =
        Placeholder.allIn(
                entry.slow().isEmpty() ? entry.sentence().replaceAll(" \\([^()]+\\)", "") : "")
            .filter(each -> each.fallback().isEmpty())
            .filter(each -> entry.invariant().isEmpty() || !each.isOfInvariant())
            .flatMap(Placeholder::attributes);
    Stream<String> compared =
        entry.invariant().stream()
            .flatMap(each -> Stream.concat(Stream.of(each.attribute()), each.per().stream()));
    return Stream.concat(
            Stream.of(tested, shown, compared, Stream.of(entry.slow(), same, changing))
                .flatMap(it -> it.map(List::of)),
            Stream.of(entry.about(), entry.measure()))
        .filter(
            each ->
                !each.isEmpty() && !each.contains("") && !each.contains(Subject.Whole.MESH.text()))
        .distinct()
        .toList();
  }

  /** The evidence that is a finding by itself, without a rule in Java. */
  public List<Evidence> declared() {
    return evidence.stream()
        .filter(each -> !each.sentence().isEmpty() && !each.isComparison())
        .toList();
  }

  public List<Invariant> invariants() {
    return evidence.stream().flatMap(each -> each.invariant().stream()).toList();
  }

  /** Whether spans of this name are among its evidence. */
  public boolean hasEvidence(String span) {
    return evidence.stream().anyMatch(each -> each.span().equals(span));
  }
}
