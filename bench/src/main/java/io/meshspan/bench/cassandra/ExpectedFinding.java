package io.meshspan.bench.cassandra;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;

/** The kind and subject of a finding that a fault must lead to. */
record ExpectedFinding(String kind, String subject) {
  /** These follow from a node's absence, so they also count as consequences. */
  private static final Set<String> SECONDARY =
      Set.of("lost-quorum", "expiring-hints", "flapping-node");

  boolean matches(JsonNode finding) {
    return finding.path("kind").asText().equals(kind)
        && subjectsOf(finding).equals(subject)
        && !finding.path("withdrawn").asBoolean()
        && (!finding.hasNonNull("cause") || SECONDARY.contains(kind));
  }

  static String subjectsOf(JsonNode finding) {
    return finding
        .path("subjects")
        .valueStream()
        .map(JsonNode::asText)
        .collect(Collectors.joining(","));
  }

  @Override
  public String toString() {
    return kind + " " + subject;
  }
}
