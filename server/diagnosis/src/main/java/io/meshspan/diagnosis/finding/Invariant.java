package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.conventions.rule.InvariantType;
import java.util.List;
import java.util.Optional;

/**
 * A declared comparison of one attribute between spans. Absent texts are "".
 *
 * @param per attributes that must be equal for two spans to be compared
 * @param group the attribute that names the spans' group within a mesh; a span may lack it
 * @param members the attribute that lists the sender's peers
 * @param isDurable whether the value must survive a restart
 * @param writes a span that meets any of these has created its value
 */
public record Invariant(
    InvariantType type,
    String attribute,
    List<String> per,
    String group,
    String members,
    boolean isDurable,
    List<Condition> writes) {

  static Optional<Invariant> of(JsonNode json) {
    return of(InvariantType.UNIQUE, "unique", json)
        .or(() -> of(InvariantType.CONVERGES, "converges", json))
        .or(() -> of(InvariantType.NEVER_DECREASES, "neverDecreases", json))
        .or(() -> of(InvariantType.NEVER_STALE, "neverStale", json));
  }

  private static Optional<Invariant> of(InvariantType type, String field, JsonNode json) {
    return Optional.ofNullable(json.get(field))
        .map(
            attribute ->
                new Invariant(
                    type,
                    attribute.asText(),
                    json.path("per").valueStream().map(JsonNode::asText).toList(),
                    json.path("group").asText(),
                    json.path("members").asText(),
                    json.path("durable").asBoolean(),
                    Evidence.oneOrMany(json.path("writes")).map(Condition::of).toList()));
  }
}
