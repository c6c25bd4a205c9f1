package io.meshspan.cli.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.cli.MeshspanProcess;
import io.meshspan.diagnosis.coverage.BlindSpot;
import java.util.List;

/** What {@code watch kafka --json} has printed. */
record WatchResult(int exitCode, JsonNode json, String errors) {
  static MeshspanProcess start(String servers, String options) {
    return MeshspanProcess.start(
        ("watch kafka --bootstrap-server " + servers + " " + options).strip().split(" "));
  }

  static WatchResult of(String servers, String options) throws Exception {
    try (MeshspanProcess watch = start(servers, "--json " + options)) {
      assertThat(watch.awaitEnd()).as(watch.err()).isNotIn(1, 2);
      return new WatchResult(
          watch.awaitEnd(), new ObjectMapper().readTree(watch.out()), watch.err());
    }
  }

  /** Each group as its name, state and lag in records. */
  static List<String> groupsOf(JsonNode json) {
    return json.path("groups")
        .valueStream()
        .map(
            each ->
                each.path("name").asText()
                    + " "
                    + each.path("state").asText()
                    + " "
                    + each.path("lagRecords").asText())
        .toList();
  }

  List<String> groups() {
    return groupsOf(json);
  }

  JsonNode group(String name) {
    return json.path("groups")
        .valueStream()
        .filter(each -> each.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  List<String> kinds() {
    return json.path("findings").valueStream().map(each -> each.path("kind").asText()).toList();
  }

  List<String> gaps() {
    return json.path("notWatched")
        .valueStream()
        .filter(each -> each.path("reason").asText().equals(BlindSpot.Reason.WATCHER_GAPS.label()))
        .map(each -> each.path("sentence").asText())
        .toList();
  }
}
