package io.meshspan.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EventNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The server refers to the registry by constants, so that a renamed entry breaks the build. */
class RegistryNamesTest {
  private static final Path SERVER = Path.of("..");
  private static final String COMMENT = "(?m)^ *(/?\\*|//).*";
  private static final String COMMENT_OR_TEXT_BLOCK = COMMENT + "|\"{3}(?s:.*?)\"{3}";

  @Test
  void noMainCodeOfTheServerSpellsOutANameOfTheRegistry() throws Exception {
    Map<String, String> constants = constantsByLiteral();
    List<Path> sources = mainSources();
    List<String> literals = new ArrayList<>();
    for (Path source : sources) {
      String code = Files.readString(source).replaceAll(COMMENT_OR_TEXT_BLOCK, "");
      // Every string literal is among the parts.
      for (String part : code.split("\"", -1)) {
        if (constants.containsKey(part)) {
          literals.add(source + ": write " + constants.get(part) + " for \"" + part + "\"");
        }
      }
    }

    assertThat(constants).containsEntry("raft.term", "AttributeNames.RAFT_TERM");
    assertThat(sources).anyMatch(each -> each.endsWith("Rules.java"));
    assertThat(literals).isEmpty();
  }

  /** A second reader of these attributes would soon disagree with the first. */
  @Test
  void onlyOnePackageSpellsOutTheKeysOfStatusCodesAndRoutes() throws IOException {
    // "status" is also a JSON key, and a URL also names the target of a call.
    Pattern keys =
        Pattern.compile(
            "\\b((http|rpc|grpc)(\\.\\w+)*\\.(status|error)_code|error\\.type|http\\.route|url\\.path)\\b");
    List<String> readers = new ArrayList<>();
    for (Path source : mainSources()) {
      if (keys.matcher(Files.readString(source).replaceAll(COMMENT, "")).find()) {
        readers.add(source.getFileName().toString());
      }
    }

    assertThat(readers).containsExactlyInAnyOrder("StatusCodes.java", "OperationNames.java");
  }

  /**
   * Omits enum values and one-word kinds: {@code leader} or {@code partition} is also a JSON key.
   */
  private static Map<String, String> constantsByLiteral() throws IllegalAccessException {
    Map<String, String> constants = new HashMap<>();
    for (Class<?> type :
        List.of(SpanNames.class, EventNames.class, AttributeNames.class, KindNames.class)) {
      for (Field field : type.getFields()) {
        constants.put((String) field.get(null), type.getSimpleName() + "." + field.getName());
      }
    }
    constants.keySet().removeIf(name -> name.matches("[a-z]+"));
    return constants;
  }

  private static List<Path> mainSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(SERVER)) {
      for (Path root : modules.map(each -> each.resolve("src/main/java")).toList()) {
        if (Files.isDirectory(root)) {
          try (Stream<Path> files = Files.walk(root)) {
            files.filter(each -> each.toString().endsWith(".java")).forEach(sources::add);
          }
        }
      }
    }
    return sources;
  }
}
