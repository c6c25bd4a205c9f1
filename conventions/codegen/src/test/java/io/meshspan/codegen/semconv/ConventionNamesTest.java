package io.meshspan.codegen.semconv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.EventDefinition;
import io.meshspan.codegen.registry.JavaWords;
import io.meshspan.codegen.registry.MetricDefinition;
import io.meshspan.codegen.registry.Registry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that names in OpenTelemetry's namespaces, such as {@code network.}, are defined there. */
class ConventionNamesTest {
  /** Modules that create spans, metrics or resources. */
  private static final List<String> EMITTING =
      List.of("libraries", "agent", "systems", "demo", "cli");

  /** The name in {@code longKey("thread.id")}, {@code counterBuilder("…")} and similar calls. */
  private static final Pattern EMITTED =
      Pattern.compile(
          "\\b(?:\\w*[kK]ey|setAttribute|\\w+Builder|count|level)\\(\\s*(?:meter,\\s*)?"
              + "\"([a-z][a-z0-9_]*(?:\\.[a-z0-9_]+)+)\"");

  private final SemanticConventions conventions = SemanticConventions.load();
  private final Set<String> namespaces =
      conventions.attributes().keySet().stream()
          .map(ConventionNamesTest::namespace)
          .collect(Collectors.toSet());

  @Test
  void theRegistryAddsNoNamesToOpenTelemetrysNamespaces() {
    Registry registry = Registry.load();
    Set<String> names = new TreeSet<>();
    registry.shared().stream().map(AttributeDefinition::name).forEach(names::add);
    registry
        .families()
        .forEach(
            family -> {
              family.attributes().stream().map(AttributeDefinition::name).forEach(names::add);
              family.events().stream().map(EventDefinition::name).forEach(names::add);
              family.metrics().stream().map(MetricDefinition::name).forEach(names::add);
            });
    assertThat(names).contains("raft.term", "tls.resumed");
    assertThat(unknown(names)).isEmpty();
  }

  @Test
  void codeAddsNoNamesToOpenTelemetrysNamespaces() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path source : sources()) {
      EMITTED
          .matcher(Files.readString(source))
          .results()
          .map((MatchResult found) -> found.group(1))
          .forEach(names::add);
    }
    assertThat(names).contains("service.name", "meshspan.operation.duration");
    assertThat(unknown(names)).isEmpty();
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : EMITTING) {
      try (Stream<Path> files = Files.walk(Path.of("..", "..", module))) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .filter(file -> file.toString().replace('\\', '/').contains("/src/main/java/"))
            .forEach(sources::add);
      }
    }
    return sources;
  }

  private List<String> unknown(Set<String> names) {
    return names.stream()
        .filter(name -> namespaces.contains(namespace(name)))
        .filter(name -> !isAttribute(name) && !isMetric(name))
        .toList();
  }

  private boolean isAttribute(String name) {
    SemanticConventions.Attribute known = conventions.attributes().get(name);
    return known != null && known.replacedBy().isEmpty();
  }

  private static boolean isMetric(String name) {
    String file = JavaWords.pascal(namespace(name)) + "IncubatingMetrics.java";
    try (InputStream source =
        ConventionNamesTest.class.getResourceAsStream(
            "/io/opentelemetry/semconv/incubating/" + file)) {
      return source != null
          && Pattern.compile("_NAME =\\s+\"" + Pattern.quote(name) + "\";")
              .matcher(new String(source.readAllBytes(), UTF_8))
              .find();
    } catch (IOException e) {
      throw new AssertionError(file, e);
    }
  }

  private static String namespace(String name) {
    return name.replaceFirst("\\..*", "");
  }
}
