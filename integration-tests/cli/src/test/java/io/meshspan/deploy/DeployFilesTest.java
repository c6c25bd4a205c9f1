package io.meshspan.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.cli.MeshspanCli;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import picocli.CommandLine;

/** Checks {@code deploy/} without containers: files, ports, images and commands. */
final class DeployFilesTest {
  private static final Path DEPLOY = Manifests.DEPLOY;
  private static final Pattern PUBLISHED = Pattern.compile("127\\.0\\.0\\.1:(\\d+):(\\d+)/?(|udp)");
  private static final Pattern BASE = Pattern.compile("(?m)^FROM (\\S+)");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"");

  @Test
  void filesAreValid() throws IOException {
    try (Stream<Path> files = Files.walk(DEPLOY)) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      assertThat(all).hasSizeGreaterThan(8);
      for (Path file : all) {
        boolean isHelmTemplate = file.getParent().endsWith("templates");
        if (file.toString().matches(".*\\.ya?ml") && !isHelmTemplate) {
          assertThat(Manifests.documents(file)).as(file.toString()).isNotEmpty();
        } else if (file.toString().endsWith(".json")) {
          assertThat(new ObjectMapper().readTree(file.toFile())).as(file.toString()).isNotEmpty();
        }
      }
    }
  }

  @Test
  void imagesHaveOneVersion() throws IOException {
    List<String> built =
        services().values().stream()
            .filter(service -> service.containsKey("build"))
            .map(service -> (String) service.get("image"))
            .toList();
    assertThat(built).containsExactlyInAnyOrder("meshspan:1", "meshspan-mesh:1");
    services()
        .forEach(
            (name, service) -> {
              String image = (String) service.get("image");
              if (!built.contains(image)) {
                assertThat(image).as(name).matches("[\\w/-]+:v?\\d+\\.\\d+.*");
              }
            });
    List<String> bases = BASE.matcher(dockerfile()).results().map(base -> base.group(1)).toList();
    assertThat(bases)
        .hasSizeGreaterThan(2)
        .allSatisfy(base -> assertThat(base).matches("runtime|[\\w/-]+:\\d+\\.\\d+.*"));
  }

  @Test
  void publishedPortsAreUnique() throws IOException {
    Map<String, String> byPort = new TreeMap<>();
    services()
        .forEach(
            (name, service) -> {
              for (String port : list(service, "ports")) {
                Matcher published = PUBLISHED.matcher(port);
                assertThat(published.matches()).as("%s: %s is for loopback", name, port).isTrue();
                String own = published.group(1) + "/" + published.group(3);
                assertThat(byPort.put(own, name)).as("who else publishes %s", own).isNull();
              }
            });
    assertThat(byPort).hasSizeGreaterThan(10).containsKeys("16686/", "3200/", "3000/", "6831/udp");
  }

  /** A published port without a listener would be unreachable. */
  @Test
  void publishedPortsAreConfigured() throws IOException {
    for (String name : List.of("jaeger", "tempo")) {
      String configuration = Files.readString(DEPLOY.resolve(name).resolve("config.yaml"));
      for (String port : list(services().get(name), "ports")) {
        Matcher published = PUBLISHED.matcher(port);
        assertThat(published.matches()).isTrue();
        assertThat(configuration).containsPattern("(:|port: )" + published.group(2) + "\\b");
      }
    }
  }

  @Test
  void mountedFoldersExist() throws IOException {
    List<Path> mounted = new ArrayList<>();
    for (Map<String, Object> service : services().values()) {
      for (String volume : list(service, "volumes")) {
        String from = volume.split(":", 2)[0];
        if (from.startsWith(".")) {
          mounted.add(DEPLOY.resolve(from));
        }
      }
    }
    assertThat(mounted).hasSizeGreaterThan(3).allSatisfy(each -> assertThat(each).isDirectory());
  }

  @Test
  void containerArgumentsAreValid() throws IOException {
    List<List<String>> commands = new ArrayList<>();
    String backend = dockerfile().substring(dockerfile().indexOf("AS backend"));
    Matcher standard = Pattern.compile("(?m)^CMD (.*)$").matcher(backend);
    assertThat(standard.find()).isTrue();
    commands.add(WORD.matcher(standard.group(1)).results().map(word -> word.group(1)).toList());
    commands.add(list(services().get("meshspan"), "command"));

    assertThat(commands)
        .allSatisfy(
            words ->
                assertThatCode(
                        () ->
                            new CommandLine(MeshspanCli.class)
                                .parseArgs(words.toArray(String[]::new)))
                    .as(String.join(" ", words))
                    .doesNotThrowAnyException())
        .allSatisfy(words -> assertThat(words).contains("up", "--data"));
    assertThat(commands.get(0)).contains("--token-file").doesNotContain("--insecure");
  }

  @Test
  void everyComposeFilePublishesOnlyOnLoopback() throws IOException {
    List<String> ports = new ArrayList<>();
    try (Stream<Path> files = Files.walk(DEPLOY)) {
      for (Path file : files.filter(each -> each.endsWith("compose.yaml")).toList()) {
        for (var published : Manifests.documents(file).get(0).findValues("ports")) {
          ports.addAll(Manifests.texts(published));
        }
      }
    }
    assertThat(ports).hasSizeGreaterThan(20).allMatch(port -> port.startsWith("127.0.0.1:"));
  }

  /** Compose rejects a profile if a service depends on one outside of it. */
  @Test
  void dependenciesAreInTheSameProfiles() throws IOException {
    Map<String, Map<String, Object>> services = services();
    services.forEach(
        (name, service) -> {
          if (service.get("depends_on") instanceof Map<?, ?> needed) {
            assertThat(needed.keySet())
                .allSatisfy(
                    other ->
                        assertThat(list(services.get(String.valueOf(other)), "profiles"))
                            .as("%s needs %s", name, other)
                            .containsAll(list(service, "profiles")));
          }
        });
    assertThat(services).containsKeys("jaeger", "tempo", "prometheus", "grafana", "meshspan");
  }

  private static Map<String, Map<String, Object>> services() throws IOException {
    Map<String, Map<String, Object>> services = new LinkedHashMap<>();
    map(yaml(DEPLOY.resolve("compose.yaml")))
        .forEach(
            (key, value) -> {
              if (key.equals("services")) {
                map(value).forEach((name, service) -> services.put(name, map(service)));
              }
            });
    return services;
  }

  private static String dockerfile() throws IOException {
    return Files.readString(DEPLOY.resolve("Dockerfile"));
  }

  private static Object yaml(Path file) throws IOException {
    try (Reader text = Files.newBufferedReader(file)) {
      return new Load(LoadSettings.builder().build()).loadFromReader(text);
    }
  }

  /** Merges "&lt;&lt;" keys, which YAML 1.2 parsers do not. */
  private static Map<String, Object> map(Object yaml) {
    Map<String, Object> merged = new LinkedHashMap<>();
    if (yaml instanceof Map<?, ?> map) {
      if (map.get("<<") != null) {
        merged.putAll(map(map.get("<<")));
      }
      map.forEach((key, value) -> merged.put(String.valueOf(key), value));
      merged.remove("<<");
    }
    return merged;
  }

  private static List<String> list(Map<String, Object> of, String key) {
    return of.get(key) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of();
  }
}
