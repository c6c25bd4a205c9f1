package io.meshspan.model.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The server knows families. Only {@code systems/NAME} knows a system. */
final class ServerNamesNoSystemTest {
  private static final Path ROOT = Path.of("../..");

  private static List<Path> modulesIn(String folder) throws IOException {
    try (Stream<Path> children = Files.list(ROOT.resolve(folder))) {
      return children.filter(child -> Files.isDirectory(child.resolve("src/main"))).toList();
    }
  }

  /** Matches a system's or protocol's name at the start of a word, also within camel case. */
  private static Pattern names() throws IOException {
    String names =
        Stream.concat(
                modulesIn("systems").stream().map(module -> module.getFileName().toString()),
                SystemCatalog.ALL.stream()
                    .flatMap(system -> system.consensus().stream())
                    .map(TracedSystem.Consensus::protocol))
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return Pattern.compile("(?i:(?=" + names + "))(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))");
  }

  @Test
  void namesAreRecognizedInCodeButNotWithinOtherWords() throws IOException {
    assertThat(List.of("new KafkaCluster()", "isZab", "\"kraft\"", "// as ZooKeeper does"))
        .allMatch(names().asPredicate());
    assertThat(List.of("Serializable", "SERIALIZABLE", "Raft")).noneMatch(names().asPredicate());
  }

  @Test
  void noMainSourceOfTheServerNamesASystem() throws IOException {
    Pattern names = names();
    List<Path> sources = new ArrayList<>();
    for (Path module : modulesIn("server")) {
      try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
        files.filter(file -> file.toString().matches(".*\\.(java|js|html)")).forEach(sources::add);
      }
    }
    List<String> found = new ArrayList<>();
    for (Path source : sources) {
      List<String> lines = Files.readAllLines(source, StandardCharsets.UTF_8);
      for (int i = 0; i < lines.size(); i++) {
        if (names.matcher(lines.get(i)).find()) {
          found.add(ROOT.relativize(source) + ":" + (i + 1) + ": " + lines.get(i).strip());
        }
      }
    }
    assertThat(sources).anyMatch(source -> source.endsWith("TracedSystem.java"));
    assertThat(found).as("move these words or traits to the system's system.yaml").isEmpty();
  }
}
