package io.meshspan.bench.cassandra;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * One injected fault.
 *
 * @param start when the injection began
 * @param onset when the fault existed, such as after the compaction that wrote a large partition
 * @param end when its removal began
 */
record Trial(
    CassandraFault fault,
    List<ExpectedFinding> expected,
    Instant start,
    Instant onset,
    Instant end) {
  boolean isNamedBy(JsonNode finding) {
    return !foundAt(finding).isBefore(start)
        && !foundAt(finding).isAfter(end)
        && expected.stream().anyMatch(each -> each.matches(finding));
  }

  /** Seconds from the onset until all expected findings exist; empty if one is missing. */
  OptionalDouble delay(List<JsonNode> findings) {
    double seconds = 0;
    for (ExpectedFinding each : expected) {
      Optional<Instant> first =
          findings.stream()
              .filter(each::matches)
              .filter(this::isNamedBy)
              .map(Trial::foundAt)
              .min(Comparator.naturalOrder());
      if (first.isEmpty()) {
        return OptionalDouble.empty();
      }
      seconds = Math.max(seconds, Duration.between(onset, first.get()).toMillis() / 1e3);
    }
    return OptionalDouble.of(seconds);
  }

  static Instant foundAt(JsonNode finding) {
    return Instant.parse(finding.path("foundAt").asText());
  }
}
