package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A declaration of the spans that indicate a kind of finding. Absent texts are "".
 *
 * @param and further conditions that must all hold
 * @param unless conditions of which none may hold
 * @param about {@code mesh}, or attributes that name the subject; empty for the sender
 * @param measure attributes that say how bad the fault is; the first that the span has counts
 * @param isUrgent whether the finding is never only a hint
 */
public record Evidence(
    String span,
    Optional<SpanKind> spanKind,
    Condition condition,
    List<Condition> and,
    List<Condition> unless,
    String event,
    String slow,
    Optional<Invariant> invariant,
    List<String> about,
    List<String> measure,
    String sentence,
    boolean isUrgent) {

  /** Takes the subject and the sentence from the kind, unless the evidence has its own. */
  static Evidence of(JsonNode json, JsonNode kind) {
    return new Evidence(
        json.path("span").asText(),
        Optional.ofNullable(json.get("spanKind"))
            .map(each -> SpanKind.valueOf(each.asText().toUpperCase(Locale.ROOT))),
        Condition.of(json),
        oneOrMany(json.path("and")).map(Condition::of).toList(),
        oneOrMany(json.path("unless")).map(Condition::of).toList(),
        json.path("event").asText(),
        json.path("slow").asText(),
        Invariant.of(json),
        oneOrMany((json.has("about") ? json : kind).path("about")).map(JsonNode::asText).toList(),
        oneOrMany(json.path(json.has("measure") ? "measure" : "attribute"))
            .map(JsonNode::asText)
            .toList(),
        (json.has("sentence") ? json : kind).path("sentence").asText(),
        json.path("urgent").asBoolean());
  }

  static Stream<JsonNode> oneOrMany(JsonNode json) {
    return json.isArray() || json.isMissingNode() ? json.valueStream() : Stream.of(json);
  }

  /** Whether it compares spans, instead of testing each alone. */
  public boolean isComparison() {
    return !slow.isEmpty() || invariant.isPresent();
  }

  public boolean hasKindOf(Span candidate) {
    return spanKind.isEmpty() || spanKind.get() == candidate.kind();
  }

  /** Tests a span's attributes. A threshold among the limits replaces the condition's bound. */
  public boolean test(Function<String, AttributeValue> attributes, Limits limits) {
    boolean isTuned = condition.bound().isPresent() && limits.has(Limit.THRESHOLD);
    return (isTuned
            ? condition.test(attributes, limits.value(Limit.THRESHOLD))
            : condition.test(attributes))
        && and.stream().allMatch(each -> each.test(attributes))
        && unless.stream().noneMatch(each -> each.test(attributes));
  }
}
