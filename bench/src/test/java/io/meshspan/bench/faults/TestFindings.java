package io.meshspan.bench.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Builds findings, and scores them. Times are seconds since the epoch. */
public final class TestFindings {
  private TestFindings() {}

  public static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  /** A likely cause, as a replay reports it. Its id is its second. */
  public static ObjectNode finding(String kind, String subject, int second) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", second).put("kind", kind);
    json.putArray("subjects").add(subject);
    json.putArray("about").addObject().putArray("names").add(subject);
    return json.put("foundAt", at(second).toString()).put("confidence", "likely").putNull("cause");
  }

  public static List<ReportedFinding> reported(JsonNode... findings) {
    return Stream.of(findings).map(ReportedFinding::new).toList();
  }

  public static String score(Timetable timetable, JsonNode... findings) {
    Score score = new Score();
    score.add("run", timetable, reported(findings));
    return score.text();
  }
}
