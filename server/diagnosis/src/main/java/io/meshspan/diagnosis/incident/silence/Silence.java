package io.meshspan.diagnosis.incident.silence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.FindingMatcher;
import java.time.Instant;

/**
 * Mutes the findings that its matcher selects, until a time.
 *
 * @param createdBy the person who had signed in; "" for a token
 */
public record Silence(
    String id,
    FindingMatcher matcher,
    Instant until,
    String comment,
    Instant createdAt,
    String createdBy) {
  /** The form of the API and of the file. Times are in RFC 3339. */
  public ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", id)
        .put("kind", matcher.kind())
        .put("subject", matcher.subject())
        .put("mesh", matcher.mesh())
        .put("until", until.toString())
        .put("comment", comment)
        .put("createdAt", createdAt.toString())
        .put("createdBy", createdBy);
  }

  /**
   * Reads what {@link #toJson} writes.
   *
   * @throws IllegalArgumentException if a field is missing
   * @throws java.time.DateTimeException if a time is invalid
   */
  public static Silence of(JsonNode json) {
    return new Silence(
        json.required("id").asText(),
        new FindingMatcher(
            json.required("kind").asText(),
            json.required("subject").asText(),
            json.required("mesh").asText()),
        Instant.parse(json.required("until").asText()),
        json.required("comment").asText(),
        Instant.parse(json.required("createdAt").asText()),
        json.path("createdBy").asText());
  }
}
