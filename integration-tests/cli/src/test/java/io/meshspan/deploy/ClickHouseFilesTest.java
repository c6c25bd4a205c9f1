package io.meshspan.deploy;

import static io.meshspan.deploy.Manifests.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.MeshspanCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks {@code deploy/clickhouse/} and its replicated variant without containers: Compose and
 * Kubernetes agree with each other and with the configuration.
 */
final class ClickHouseFilesTest {
  private static final Path FOLDER = Manifests.DEPLOY.resolve("clickhouse");
  private static final Path REPLICATED = Manifests.DEPLOY.resolve("clickhouse-replicated");

  /** The folder with the files of a service. */
  private static Path folderOf(String name) {
    return List.of("keeper", "replicas").contains(name) ? REPLICATED : FOLDER;
  }

  private static JsonNode compose(String name) throws IOException {
    return Manifests.documents(folderOf(name).resolve("compose.yaml")).get(0);
  }

  /** The Service, then the workload. */
  private static List<JsonNode> manifest(String name) throws IOException {
    return Manifests.documents(folderOf(name).resolve("kubernetes").resolve(name + ".yaml"));
  }

  private static JsonNode container(String name) throws IOException {
    return manifest(name).get(1).at("/spec/template/spec/containers/0");
  }

  private static List<String> found(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
  }

  private static String config(Path folder, String file) throws IOException {
    return Files.readString(folder.resolve("config").resolve(file));
  }

  /** The host names of a StatefulSet's pods, which must be those of Compose too. */
  private static List<String> hostsOf(String name) throws IOException {
    JsonNode set = manifest(name).get(1).path("spec");
    List<String> hosts = new ArrayList<>();
    for (int i = 0; i < set.path("replicas").asInt(); i++) {
      hosts.add(name + "-" + i + "." + set.path("serviceName").asText());
      assertThat(
              texts(compose(name).at("/services/" + name + "-" + i + "/networks/default/aliases")))
          .containsExactly(hosts.get(i));
    }
    return hosts;
  }

  @Test
  void serversAndKeepersNameAllThreeKeepers() throws IOException {
    List<String> keepers = hostsOf("keeper");
    assertThat(keepers).hasSize(3);
    assertThat(found("<host>(.*?)<", config(REPLICATED, "replication.xml"))).isEqualTo(keepers);
    assertThat(found("<hostname>(.*?)<", config(REPLICATED, "keeper.xml"))).isEqualTo(keepers);
  }

  @Test
  void backendsHaveValidOptionsThatNameEveryServer() throws IOException {
    for (JsonNode command :
        List.of(
            compose("meshspan").at("/x-meshspan/command"), container("meshspan").path("args"))) {
      List<String> arguments = texts(command);
      assertThat(
              new CommandLine(MeshspanCli.class)
                  .parseArgs(arguments.toArray(String[]::new))
                  .subcommand()
                  .hasMatchedOption("--store-password-file"))
          .isTrue();
      assertThat(found("http://(.*?):8123", String.join(" ", arguments)))
          .isEqualTo(hostsOf("clickhouse"));
    }
  }

  @Test
  void backendsOnKubernetesHaveTheTokensOfTheOneWithADisk() throws IOException {
    List<String> tokens =
        texts(Manifests.container("meshspan").path("args")).stream()
            .filter(each -> each.contains("token-file"))
            .toList();
    assertThat(tokens).hasSize(3);
    assertThat(texts(container("meshspan").path("args")))
        .containsAll(tokens)
        .doesNotContain("--insecure");
    assertThat(manifest("meshspan").get(1).findValues("projected"))
        .isEqualTo(Manifests.pod("meshspan").findValues("projected"));
  }

  @Test
  void theDefaultSetupHasNoReplication() throws IOException {
    assertThat(config(FOLDER, "server.xml")).doesNotContain("<macros>", "<zookeeper>");
    assertThat(compose("clickhouse").path("services").fieldNames())
        .toIterable()
        .noneMatch(name -> name.startsWith("keeper"));
  }

  @Test
  void theUserHasTheRightsThatTheManualLists() throws IOException {
    String manual = Files.readString(Manifests.DEPLOY.resolve("../docs/operate/clickhouse.md"));
    assertThat(found("<query>(.*?)<", config(FOLDER, "users.xml")))
        .isNotEmpty()
        .isEqualTo(found("(GRANT .*) TO meshspan;", manual));
  }

  @Test
  void containersHaveTheSameImageAndTheVariablesOfTheirConfiguration() throws IOException {
    for (String name : List.of("keeper", "clickhouse")) {
      assertThat(container(name).path("image"))
          .isEqualTo(compose(name).at("/x-" + name + "/image"));
    }
    assertVariables(
        config(FOLDER, "server.xml") + config(FOLDER, "users.xml"), "clickhouse", "/x-clickhouse");
    assertVariables(
        config(REPLICATED, "keeper.xml"),
        "keeper",
        "/services/keeper-0",
        "/services/keeper-1",
        "/services/keeper-2");
    // The password is that of the setup without replication.
    assertVariables(
        config(REPLICATED, "replication.xml").replace("from_env=\"MESHSPAN_PASSWORD\"", ""),
        "replicas",
        "/services/clickhouse-0",
        "/services/clickhouse-1");
  }

  private static void assertVariables(String config, String name, String... inCompose)
      throws IOException {
    List<String> variables = found("from_env=\"(\\w+)\"", config);
    assertThat(variables).isNotEmpty();
    assertThat(container(name).path("env").findValuesAsText("name")).containsAll(variables);
    for (String service : inCompose) {
      assertThat(compose(name).at(service + "/environment").fieldNames())
          .toIterable()
          .containsAll(variables);
    }
  }

  @Test
  void theServiceHasThePortsOfTheOneWithADisk() throws IOException {
    assertThat(manifest("meshspan").get(0).at("/spec/ports"))
        .isEqualTo(Manifests.object("meshspan", "Service").at("/spec/ports"));
  }
}
