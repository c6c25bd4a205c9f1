package io.meshspan.deploy;

import static io.meshspan.deploy.Manifests.DEPLOY;
import static io.meshspan.deploy.Manifests.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Ports;
import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The manifests match Compose, the configuration files and the images. {@link KubernetesIT} runs
 * them.
 */
final class KubernetesFilesTest {
  private static final Path PAGE = MeshspanProcess.REPOSITORY.resolve("docs/operate/kubernetes.md");
  private static final Pattern EXPOSED = Pattern.compile("(?m)^EXPOSE (.*)$");
  private static final Pattern APPLIED = Pattern.compile("\\bdeploy/kubernetes[\\w/-]*");
  private static final Pattern TOLD = Pattern.compile("(?s)```yaml\n(env:.*?)```");

  @TempDir Path scratch;

  @Test
  void kustomizeFilesExist() throws IOException {
    List<Path> named = new ArrayList<>();
    for (Path file : kustomizations()) {
      Path folder = file.getParent();
      JsonNode kustomization = Manifests.documents(file).get(0);
      for (String resource : texts(kustomization.path("resources"))) {
        Path there = folder.resolve(resource);
        named.add(Files.isDirectory(there) ? there.resolve("kustomization.yaml") : there);
      }
      for (JsonNode map : kustomization.path("configMapGenerator")) {
        for (String each : texts(map.path("files"))) {
          assertThat(each).as("Kustomize refuses what is above %s", file).doesNotStartWith("..");
          named.add(folder.resolve(each));
        }
      }
    }
    assertThat(named).hasSizeGreaterThan(20).allSatisfy(each -> assertThat(each).isRegularFile());
  }

  /** Kubernetes has the same dashboards and rules as Compose. */
  @ParameterizedTest
  @ValueSource(strings = {"jaeger", "tempo", "prometheus", "grafana"})
  void configMapsHaveAllFilesOfCompose(String name) throws IOException {
    Path folder = DEPLOY.resolve(name);
    Set<String> generated = new TreeSet<>();
    JsonNode maps = documentOf(folder.resolve("kustomization.yaml")).path("configMapGenerator");
    for (JsonNode map : maps) {
      List<String> files = texts(map.path("files"));
      generated.addAll(files);
      JsonNode volume = volumeOf(name, map.path("name").asText());
      if (volume.has("items")) {
        assertThat(volume.path("items").findValuesAsText("key"))
            .containsExactlyInAnyOrderElementsOf(
                files.stream().map(each -> Path.of(each).getFileName().toString()).toList());
      }
    }
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(
              files
                  .filter(Files::isRegularFile)
                  .map(each -> folder.relativize(each).toString())
                  .filter(
                      each -> !each.matches("kustomization\\.yaml|.*\\.test\\.yaml|read-token")))
          .containsExactlyInAnyOrderElementsOf(generated);
    }
  }

  private static JsonNode volumeOf(String name, String configMap) throws IOException {
    for (JsonNode volume : Manifests.pod(name).path("volumes").findValues("configMap")) {
      if (volume.path("name").asText().equals(configMap)) {
        return volume;
      }
    }
    throw new AssertionError(name + " does not mount the ConfigMap " + configMap);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jaeger", "tempo", "prometheus", "grafana"})
  void usesTheImagesAndArgumentsOfCompose(String name) throws IOException {
    JsonNode service = documentOf(DEPLOY.resolve("compose.yaml")).path("services").path(name);
    JsonNode container = Manifests.container(name);
    assertThat(container.path("image")).isEqualTo(service.path("image"));
    assertThat(texts(container.path("args"))).isEqualTo(texts(service.path("command")));
  }

  @Test
  void serviceAndImageHaveAllPorts() throws Exception {
    Set<String> ports = new TreeSet<>();
    for (RecordComponent port : Ports.class.getRecordComponents()) {
      String suffix = port.getName().endsWith("Udp") ? "/udp" : "";
      ports.add(port.getAccessor().invoke(Ports.standard()) + suffix);
    }
    assertThat(portsOf("meshspan")).isEqualTo(ports);
    Matcher exposed = EXPOSED.matcher(Files.readString(DEPLOY.resolve("Dockerfile")));
    assertThat(exposed.find()).isTrue();
    assertThat(exposed.group(1).split(" ")).containsExactlyInAnyOrderElementsOf(ports);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jaeger", "tempo"})
  void servicePortsAreConfigured(String name) throws IOException {
    String configuration = Files.readString(DEPLOY.resolve(name).resolve("config.yaml"));
    assertThat(portsOf(name))
        .hasSizeGreaterThan(4)
        .allSatisfy(
            port ->
                assertThat(configuration)
                    .containsPattern("(:|port: )" + port.replace("/udp", "") + "\\b"));
  }

  @Test
  void guideUsesExistingFiles() throws IOException {
    assertThat(APPLIED.matcher(Files.readString(PAGE)).results().map(MatchResult::group).distinct())
        .hasSizeGreaterThan(6)
        .allSatisfy(
            folder ->
                assertThat(MeshspanProcess.REPOSITORY.resolve(folder).resolve("kustomization.yaml"))
                    .isRegularFile());
  }

  /**
   * The nodes of the mesh are an example of an application. {@link KubernetesIT} checks their
   * spans.
   */
  @Test
  void guideUsesTheSettingsOfTheMesh() throws IOException {
    Matcher told = TOLD.matcher(Files.readString(PAGE));
    assertThat(told.find()).isTrue();
    Path copy = Files.writeString(scratch.resolve("container.yaml"), told.group(1));
    assertThat(resourceOf(documentOf(copy)))
        .isEqualTo(resourceOf(Manifests.container("mesh")))
        .contains("k8s.pod.name=a-pod")
        .doesNotContain("$");
  }

  private static String resourceOf(JsonNode container) {
    Map<String, String> pod =
        Map.of("metadata.name", "a-pod", "metadata.namespace", "space", "spec.nodeName", "worker");
    return Manifests.start(container, pod)
        .environment()
        .get("OTEL_RESOURCE_ATTRIBUTES")
        .replaceAll("(a-pod\\.|container\\.name=)\\w+", "$1its-name");
  }

  private static Set<String> portsOf(String name) throws IOException {
    Set<String> ports = new TreeSet<>();
    for (JsonNode port : Manifests.object(name, "Service").at("/spec/ports")) {
      ports.add(port.path("port") + (port.path("protocol").asText().equals("UDP") ? "/udp" : ""));
    }
    return ports;
  }

  private static List<Path> kustomizations() throws IOException {
    try (Stream<Path> files = Files.walk(DEPLOY)) {
      return files.filter(each -> each.endsWith("kustomization.yaml")).toList();
    }
  }

  private static JsonNode documentOf(Path file) throws IOException {
    return Manifests.documents(file).get(0);
  }
}
