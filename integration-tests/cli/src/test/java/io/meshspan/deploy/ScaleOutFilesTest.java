package io.meshspan.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Checks {@code deploy/scale-out/} without a Collector or containers. */
final class ScaleOutFilesTest {
  private static final Path FOLDER = Manifests.DEPLOY.resolve("scale-out");
  private static final Set<String> PROFILES = Set.of("opensearch", "cassandra", "tempo");

  /** A condition in OTTL: the name of a span, or an attribute and its value. */
  private static final Pattern REASON =
      Pattern.compile("span\\.(?:name|attributes\\[\"([^\"]+)\"]) (?:==|>|!=) \"?([\\w.]+)\"?");

  /** A condition in {@code MESHSPAN_TAIL_KEEP}: {@code name} or {@code name[attribute=value]}. */
  private static final Pattern KEPT =
      Pattern.compile("(?:[\\w.]+\\[([\\w.]+)[=>])?([\\w.]+)]?(?:,|$)");

  /** A misspelt condition would silently keep nothing. */
  @Test
  void samplersUseExistingAttributes() throws IOException {
    for (String[] reason : samplersReasons()) {
      if (reason[0] == null) {
        assertThat(SpanCatalog.spans()).extracting(SpanDescription::name).contains(reason[1]);
      } else {
        AttributeDescription attribute = attributes().get(reason[0]);
        assertThat(attribute).as(reason[0]).isNotNull();
        if (!attribute.members().isEmpty() && !reason[1].equals("nil")) {
          assertThat(attribute.members()).as(reason[0]).contains(reason[1]);
        }
      }
    }
  }

  @Test
  void samplersAgreeWithTheApplication() throws IOException {
    String standard = Settings.TAIL_KEEP.of(DefaultConfigProperties.createFromMap(Map.of()));
    Set<String> kept = new TreeSet<>();
    standard = standard.replaceAll("\\[([\\w.]+)]", "[$1=nil]"); // any value: "!= nil" in OTTL
    KEPT.matcher(standard).results().forEach(each -> kept.add(each.group(1) + "=" + each.group(2)));
    assertThat(kept.remove("null=errors") && kept.remove("null=slow")).isTrue();

    assertThat(policies())
        .extracting(each -> each.path("name").asText())
        .contains("errors", "slow");
    assertThat(samplersReasons())
        .extracting(reason -> reason[0] + "=" + reason[1])
        .containsExactlyInAnyOrderElementsOf(kept);
  }

  @Test
  void profilesHaveOneBackendAndUniquePorts() throws IOException {
    for (String profile : PROFILES) {
      List<String> ports = new ArrayList<>();
      int backends = 0;
      for (JsonNode service : services()) {
        if (!service.has("profiles") || texts(service.path("profiles")).contains(profile)) {
          ports.addAll(texts(service.path("ports")));
          backends +=
              service.at("/networks/default/aliases").toString().contains("backend") ? 1 : 0;
        }
      }
      assertThat(backends).as(profile).isEqualTo(1);
      assertThat(ports).as(profile).doesNotHaveDuplicates().hasSizeGreaterThan(2);
      assertThat(ports).allSatisfy(port -> assertThat(port).startsWith("127.0.0.1:"));
    }
  }

  @Test
  void servicesHaveImagesAndFiles() throws IOException {
    for (JsonNode service : services()) {
      if (service.has("extends")) {
        assertThat(FOLDER.resolve(service.at("/extends/file").asText())).isRegularFile();
        continue;
      }
      assertThat(service.path("image").asText()).matches("[\\w/-]+:\\d+\\.\\d+.*");
      for (String volume : texts(service.path("volumes"))) {
        String[] fromAndTo = volume.split(":", 3);
        if (fromAndTo[0].startsWith(".")) {
          for (String word : texts(service.path("command"))) {
            String file = word.substring(word.indexOf('=') + 1);
            if (file.startsWith("/etc/")) {
              assertThat(file).startsWith(fromAndTo[1]);
              assertThat(FOLDER.resolve(fromAndTo[0] + file.substring(fromAndTo[1].length())))
                  .isRegularFile();
            }
          }
        }
      }
    }
  }

  /** An attribute (null for the span's name) and its value. */
  private static List<String[]> samplersReasons() throws IOException {
    List<String[]> reasons = new ArrayList<>();
    for (JsonNode policy : policies()) {
      for (String condition : texts(policy.at("/ottl_condition/span"))) {
        List<MatchResult> found = REASON.matcher(condition).results().toList();
        assertThat(found).as(condition).hasSize(1);
        reasons.add(new String[] {found.get(0).group(1), found.get(0).group(2)});
      }
    }
    assertThat(reasons).isNotEmpty();
    return reasons;
  }

  private static JsonNode policies() throws IOException {
    return yaml("collector/sampler.yaml").at("/processors/tail_sampling/policies");
  }

  private static Map<String, AttributeDescription> attributes() {
    Map<String, AttributeDescription> byKey = new TreeMap<>();
    SpanCatalog.spans().stream()
        .flatMap(span -> Stream.concat(span.required().stream(), span.optional().stream()))
        .forEach(attribute -> byKey.put(attribute.key(), attribute));
    return byKey;
  }

  private static List<JsonNode> services() throws IOException {
    List<JsonNode> services = new ArrayList<>();
    yaml("compose.yaml").path("services").forEach(service -> services.add(merged(service)));
    return services;
  }

  /** Merges "&lt;&lt;" keys, which YAML 1.2 parsers do not. */
  private static JsonNode merged(JsonNode service) {
    ObjectNode whole = new ObjectMapper().createObjectNode();
    if (service.has("<<")) {
      whole.setAll((ObjectNode) merged(service.path("<<")));
    }
    whole.setAll((ObjectNode) service);
    return whole.without("<<");
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(each -> texts.add(each.asText()));
    return texts;
  }

  private static JsonNode yaml(String file) throws IOException {
    try (Reader text = Files.newBufferedReader(FOLDER.resolve(file))) {
      return new ObjectMapper()
          .valueToTree(new Load(LoadSettings.builder().build()).loadFromReader(text));
    }
  }
}
