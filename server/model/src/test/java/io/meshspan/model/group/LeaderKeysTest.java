package io.meshspan.model.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources of the server and the web UI, since the compiler inlines constants. */
class LeaderKeysTest {
  private static final Pattern KEYS =
      Pattern.compile(
          "\\b(RAFT_(ROLE\\w*|LEADER_ID|VOTERS|ELECTION_OUTCOME_WON)|MESH_COORDINATOR_ID)\\b"
              + "|['\"](raft\\.(role|leader\\.id|voters)|mesh\\.coordinator\\.id)['\"]");

  @Test
  void onlyGroupReportReadsTheAttributesAboutLeadersAndRoles() throws IOException {
    List<String> readers = new ArrayList<>();
    for (Path source : mainSources()) {
      KEYS.matcher(Files.readString(source))
          .results()
          .forEach(key -> readers.add(source.getFileName() + " " + key.group()));
    }

    assertThat(readers).contains("GroupReport.java RAFT_LEADER_ID");
    assertThat(readers)
        .filteredOn(it -> !it.startsWith("GroupReport.java "))
        .as("ask GroupState instead; the table of catch-ups only prints the attribute")
        .containsExactly("raft-status.js 'raft.leader.id'");
  }

  private static List<Path> mainSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path root :
          modules.map(it -> it.resolve("src/main")).filter(Files::isDirectory).toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          files.filter(it -> it.toString().matches(".*\\.(java|js)")).forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
