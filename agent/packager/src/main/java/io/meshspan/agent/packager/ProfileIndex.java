package io.meshspan.agent.packager;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Copies each {@code system.yaml} and {@code observed.txt} to where the agent's {@code Profiles}
 * finds it, and lists the methods of their declared hooks.
 */
public final class ProfileIndex {
  private ProfileIndex() {}

  /** The arguments are the directory of the agent's classes, and that of the systems. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0], "io/meshspan/agent/evidence/profile");
    List<String> names = new ArrayList<>();
    List<String> observed = new ArrayList<>();
    List<String> hooks = new ArrayList<>();
    try (Stream<Path> systems = Files.list(Path.of(arguments[1]))) {
      for (Path system : systems.sorted().toList()) {
        Path resources = system.resolve("src/main/resources");
        if (Files.isDirectory(resources)) {
          for (var file : ClassPathFiles.of(resources).entrySet()) {
            if (Path.of(file.getKey()).endsWith("system.yaml")) {
              String name = system.getFileName() + ".yaml";
              Files.write(folder.resolve(name), file.getValue());
              hooks.addAll(hooksOf(new String(file.getValue(), StandardCharsets.UTF_8)));
              names.add(0, name); // the first match wins, and NAME-PART is narrower than NAME
            } else if (Path.of(file.getKey()).endsWith("observed.txt")) {
              new String(file.getValue(), StandardCharsets.UTF_8)
                  .lines()
                  .filter(line -> !line.matches("(#.*)?"))
                  .forEach(observed::add);
            }
          }
        }
      }
    }
    Files.writeString(folder.resolve("index"), String.join("\n", names));
    Files.writeString(folder.resolve("observed"), String.join("\n", observed));
    Files.writeString(folder.resolve("hooks"), String.join("\n", hooks));
  }

  /** What the agent must weave at its start, when it parses no YAML. Its tests check the rest. */
  private static List<String> hooksOf(String yaml) {
    Object root = new Load(LoadSettings.builder().build()).loadFromString(yaml);
    List<String> lines = new ArrayList<>();
    for (Object hook : items(get(get(root, "agent"), "hooks"))) {
      String kind = get(hook, "around") == null ? "after" : "around";
      String methods = items(get(hook, kind)).stream().map(String::valueOf).collect(joining(" "));
      lines.add("%s %s %s %s".formatted(get(hook, "class"), get(hook, "span"), kind, methods));
    }
    return lines;
  }

  private static Object get(Object map, String key) {
    return map instanceof Map<?, ?> entries ? entries.get(key) : null;
  }

  private static List<?> items(Object value) {
    return value instanceof List<?> list ? list : Stream.ofNullable(value).toList();
  }
}
