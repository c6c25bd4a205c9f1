package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.coverage.CoverageJson;
import java.util.Optional;

/**
 * The status that a backend writes once a second. Times are on its own clock.
 *
 * @param isStoring whether it can store spans
 * @param shards the number of shards that it reaches
 * @param term the last term in which it was the leader or a candidate; 0 if there is none
 * @param interruption the latest interval in which it may not have accepted spans
 * @param evaluatedAt the evaluation time of the findings that it has published; 0 if there are none
 * @param coverage empty unless it is the leader
 */
record Heartbeat(
    String id,
    long startedAt,
    long sentAt,
    Role role,
    boolean isStoring,
    int shards,
    long term,
    Optional<Interruptions.Interval> interruption,
    long evaluatedAt,
    Optional<Coverage> coverage) {
  /** A backend's role in the diagnosis. The names are stored in heartbeats. */
  enum Role {
    /** Does not run the rules. */
    RECEIVER,
    /** Must not run the rules, since other backends reach more shards. */
    IMPAIRED,
    CATCHING_UP,
    STANDBY,
    /** The leader, or a candidate. */
    SPEAKER,
    STOPPED
  }

  ObjectNode toJson() {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("id", id)
            .put("startedAt", startedAt)
            .put("sentAt", sentAt)
            .put("role", role.name())
            .put("storing", isStoring)
            .put("shards", shards)
            .put("term", term)
            .put("evaluatedAt", evaluatedAt);
    interruption.ifPresent(
        each -> json.putArray("interruption").add(each.from()).add(each.until()));
    coverage.ifPresent(each -> json.set("coverage", CoverageJson.write(each)));
    return json;
  }

  static Heartbeat read(JsonNode json) {
    return new Heartbeat(
        json.required("id").asText(),
        json.required("startedAt").asLong(),
        json.required("sentAt").asLong(),
        Role.valueOf(json.required("role").asText()),
        json.required("storing").asBoolean(),
        json.required("shards").asInt(),
        json.required("term").asLong(),
        Optional.ofNullable(json.get("interruption"))
            .map(
                pair ->
                    new Interruptions.Interval(
                        pair.required(0).asLong(), pair.required(1).asLong())),
        json.required("evaluatedAt").asLong(),
        Optional.ofNullable(json.get("coverage")).map(CoverageJson::read));
  }
}
