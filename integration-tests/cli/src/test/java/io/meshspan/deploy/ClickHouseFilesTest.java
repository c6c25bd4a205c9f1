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
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks {@code deploy/clickhouse/} without containers: Compose and Kubernetes agree with each
 * other and with the configuration.
 */
final class ClickHouseFilesTest {
  private static final Path FOLDER = Manifests.DEPLOY.resolve("clickhouse");

  private static JsonNode compose() throws IOException {
    return Manifests.documents(FOLDER.resolve("compose.yaml")).get(0);
  }

  /** The Service, then the workload. */
  private static List<JsonNode> manifest(String name) throws IOException {
    return Manifests.documents(FOLDER.resolve("kubernetes").resolve(name + ".yaml"));
  }

  private static JsonNode container(String name) throws IOException {
    return manifest(name).get(1).at("/spec/template/spec/containers/0");
  }

  private static List<String> found(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
  }

  private static String config(String file) throws IOException {
    return Files.readString(FOLDER.resolve("config").resolve(file));
  }

  /** The host names of a StatefulSet's pods, which must be those of Compose too. */
  private static List<String> hostsOf(String name) throws IOException {
    JsonNode set = manifest(name).get(1).path("spec");
    List<String> hosts = new ArrayList<>();
    for (int i = 0; i < set.path("replicas").asInt(); i++) {
      hosts.add(name + "-" + i + "." + set.path("serviceName").asText());
      assertThat(texts(compose().at("/services/" + name + "-" + i + "/networks/default/aliases")))
          .containsExactly(hosts.get(i));
    }
    return hosts;
  }

  @Test
  void serversAndKeepersNameAllThreeKeepers() throws IOException {
    List<String> keepers = hostsOf("keeper");
    assertThat(keepers).hasSize(3);
    assertThat(found("<host>(.*?)<", config("server.xml"))).isEqualTo(keepers);
    assertThat(found("<hostname>(.*?)<", config("keeper.xml"))).isEqualTo(keepers);
  }

  @Test
  void backendsHaveValidOptionsThatNameEveryReplica() throws IOException {
    for (JsonNode command :
        List.of(compose().at("/x-meshspan/command"), container("meshspan").path("args"))) {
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
  void containersHaveTheSameImageAndTheVariablesOfTheirConfiguration() throws IOException {
    Map<String, String> configs =
        Map.of(
            "keeper",
            config("keeper.xml"),
            "clickhouse",
            config("server.xml") + config("users.xml"));
    for (Map.Entry<String, String> each : configs.entrySet()) {
      String name = each.getKey();
      List<String> variables = found("from_env=\"(\\w+)\"", each.getValue());
      assertThat(container(name).path("image")).isEqualTo(compose().at("/x-" + name + "/image"));
      assertThat(container(name).path("env").findValuesAsText("name")).containsAll(variables);
      for (int i = 0; i < hostsOf(name).size(); i++) {
        JsonNode environment = compose().at("/services/" + name + "-" + i + "/environment");
        assertThat(variables)
            .isNotEmpty()
            .allMatch(variable -> environment.findValue(variable) != null);
      }
    }
  }

  @Test
  void theServiceHasThePortsOfTheOneWithADisk() throws IOException {
    assertThat(manifest("meshspan").get(0).at("/spec/ports"))
        .isEqualTo(Manifests.object("meshspan", "Service").at("/spec/ports"));
  }
}
