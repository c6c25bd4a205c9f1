package io.meshspan.bench.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A fault of the demo's {@code faults.jsonl}, which the backend never reads. */
record InjectedFault(String kind, String target, Instant begin, Instant end, boolean hadEffect) {
  /** How long after its end a fault may be found: votes and rounds have to end first. */
  private static final Map<String, Integer> GRACE_SECONDS =
      Map.of("missed-quorum", 60, "straggler", 20, "poison", 20);

  /** Leaves out a fault that had not ended. */
  static List<InjectedFault> read(Path file) throws IOException {
    List<InjectedFault> faults = new ArrayList<>();
    Map<Integer, Instant> begins = new HashMap<>();
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      JsonNode json = new ObjectMapper().readTree(line);
      Instant at = Instant.parse(json.path("at").asText());
      Instant begin = begins.putIfAbsent(json.path("fault").asInt(), at);
      if (begin != null) {
        faults.add(
            new InjectedFault(
                json.path("kind").asText(),
                json.path("target").asText(),
                begin,
                at,
                json.path("effect").asBoolean(true)));
      }
    }
    return faults;
  }

  Instant deadline() {
    return end.plusSeconds(GRACE_SECONDS.getOrDefault(kind, 12));
  }

  /** Whether a finding has this fault's kind and subject, and was found in its time. */
  boolean isNamedBy(JsonNode finding, int nodes) {
    Instant foundAt = Instant.parse(finding.path("foundAt").asText());
    return finding.path("kind").asText().equals(kind)
        && !foundAt.isBefore(begin.minusMillis(500)) // logged after it took effect
        && !foundAt.isAfter(deadline())
        && hasSubjects(
            finding
                .path("subjects")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.toSet()),
            nodes);
  }

  private boolean hasSubjects(Set<String> subjects, int nodes) {
    Set<String> targets = Set.of(target.split(","));
    // Either side names a partition.
    return subjects.equals(targets)
        || (kind.equals("partition")
            && Collections.disjoint(subjects, targets)
            && subjects.size() + targets.size() == nodes);
  }
}
