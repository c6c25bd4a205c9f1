package io.meshspan.bench.faults;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A finding in the JSON of the API. A live run adds {@code alertedAt}, which is null for a hint.
 */
public record ReportedFinding(JsonNode json) {
  static final String ALERTED_AT = "alertedAt";

  public static List<ReportedFinding> listOf(JsonNode array) {
    return array.valueStream().map(ReportedFinding::new).toList();
  }

  public String kind() {
    return json.path("kind").asText();
  }

  String incident() {
    return json.path("incident").asText();
  }

  public List<String> subjects() {
    return json.path("subjects").valueStream().map(JsonNode::asText).toList();
  }

  /** Whether a subject, or a part of one, has this name. */
  public boolean isAbout(String name) {
    return json.path("about").findValues("names").stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(each -> each.asText().equals(name));
  }

  /** Its sentence, and those of its notes. */
  public String text() {
    String notes = String.join(" ", json.path("notes").findValuesAsText("sentence"));
    return (json.path("sentence").asText() + " " + notes).strip();
  }

  /** What a reader sees first: its sentence, its first three notes, and its changes. */
  public String summary() {
    List<String> notes = json.path("notes").findValuesAsText("sentence").stream().limit(3).toList();
    return String.join(" ", json.path("sentence").asText(), String.join(" ", notes), changes());
  }

  /** The sentences of the changes that preceded it. */
  public String changes() {
    return String.join(" ", json.path("changes").findValuesAsText("sentence"));
  }

  /** Whether the diagnosis attributes it to no other finding. */
  public boolean isCause() {
    return !json.hasNonNull("cause");
  }

  boolean isWithdrawn() {
    return json.path("withdrawn").asBoolean();
  }

  String confidence() {
    return json.path("confidence").asText("unrated");
  }

  public Instant foundAt() {
    return Instant.parse(json.required("foundAt").asText());
  }

  public Instant until() {
    return time("until").orElse(Instant.MAX);
  }

  /** When its alert fired. Without a live run, this is an estimate from its last confidence. */
  public Optional<Instant> alertedAt() {
    if (json.has(ALERTED_AT)) {
      return time(ALERTED_AT);
    }
    return isCause() && !confidence().equals("possible") ? time("foundAt") : Optional.empty();
  }

  private Optional<Instant> time(String field) {
    return Optional.ofNullable(json.path(field).textValue()).map(Instant::parse);
  }

  @Override
  public String toString() {
    String role = isWithdrawn() ? "withdrawn" : isCause() ? "cause" : "consequence";
    return "%s %s %s (%s, %s): %s"
        .formatted(foundAt(), kind(), subjects(), confidence(), role, text());
  }
}
