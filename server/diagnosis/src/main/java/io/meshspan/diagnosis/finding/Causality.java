package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a kind of finding can cause and follow from, and how its times compare with theirs.
 *
 * @param explains further kinds that may be its consequences
 * @param precisionNanos how far the start of a finding may be from that of its fault
 * @param lagNanos how long after the end of a cause it may begin
 * @param buildsUp whether it may begin at any time while its cause lasts
 * @param followsAny whether it is, as a hint, a reaction to any alert that it began with
 * @param restsOn "timeouts", "durations" or "pauses", which CPU starvation can produce; or ""
 */
public record Causality(
    Set<Effect> causes,
    Set<Effect> follows,
    Set<String> explains,
    long precisionNanos,
    long lagNanos,
    boolean buildsUp,
    boolean followsAny,
    String restsOn) {
  /** Nodes report about once a second, and their clocks differ a little. */
  private static final double DEFAULT_PRECISION_SECONDS = 2;

  static Causality of(JsonNode json) {
    return new Causality(
        effects(json.path("causes")),
        effects(json.path("follows")),
        json.path("explains").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
        (long) (json.path("precision").asDouble(DEFAULT_PRECISION_SECONDS) * 1e9),
        (long) (json.path("lag").asDouble() * 1e9),
        json.path("buildsUp").asBoolean(),
        json.path("followsAny").asBoolean(),
        json.path("restsOn").asText());
  }

  private static Set<Effect> effects(JsonNode names) {
    return names.valueStream().map(each -> Effect.of(each.asText())).collect(Collectors.toSet());
  }

  boolean hasEffectOn(Causality other) {
    return !Collections.disjoint(causes, other.follows);
  }
}
