package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources, since the compiler inlines the names of kinds, and ArchUnit sees none. */
final class KindsInSourcesTest {
  private static final Path SOURCES = Path.of("src/main/java/io/meshspan/diagnosis");
  private static final Pattern KIND = Pattern.compile("KindNames\\.([A-Z_]+)");

  /** The packages below a folder that name each kind. */
  private static Map<String, Set<String>> usersOfKinds(String folder) throws IOException {
    Map<String, Set<String>> users = new TreeMap<>();
    Path root = SOURCES.resolve(folder);
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String area = root.relativize(file).getName(0).toString();
        KIND.matcher(Files.readString(file))
            .results()
            .forEach(
                kind -> users.computeIfAbsent(kind.group(1), any -> new TreeSet<>()).add(area));
      }
    }
    return users;
  }

  @Test
  void neitherTheLinkerNorTheExplainerNamesAKind() throws IOException {
    assertThat(usersOfKinds("incident")).isEmpty();
    assertThat(usersOfKinds("explain")).isEmpty();
  }

  @Test
  void aDetectorNamesOnlyItsOwnKindsExceptThese() throws IOException {
    Map<String, Set<String>> shared = usersOfKinds("detect");
    shared.values().removeIf(areas -> areas.size() == 1);

    assertThat(shared)
        .isEqualTo(
            Map.ofEntries(
                // Each of these detectors reports the kind, from spans of its own.
                Map.entry("CLOCK_SKEW", Set.of("nodes", "ring")),
                Map.entry("DELAY", Set.of("links", "ring")),
                Map.entry("LOST_WRITES", Set.of("consumers", "replication")),
                Map.entry("NO_LEADER", Set.of("raft", "replication")),
                Map.entry("SLOW_REPLICA", Set.of("nodes", "requests", "ring")),
                // A group's statuses show the leader that its elections lacked.
                Map.entry("SPLIT_VOTE", Set.of("raft", "replication")),
                Map.entry("UNSTABLE_LEADER", Set.of("raft", "replication")),
                // A JVM's report of a disk or a CPU may be the fault that the node has reported
                // itself. A link would not do: it could hide a full heap, which has the same kind.
                Map.entry("FAILED_DISK", Set.of("jvm", "replication")),
                Map.entry("FILLING_DISK", Set.of("jvm", "replication")),
                Map.entry("PAUSE", Set.of("jvm", "nodes")),
                Map.entry("SLOW_DISK", Set.of("jvm", "replication", "ring"))));
  }
}
