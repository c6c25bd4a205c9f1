package io.meshspan.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The dashboards in {@code deploy/grafana} find every family of the registry by its names. */
class DashboardsTest {
  private static final Path DASHBOARDS = Path.of("..", "..", "deploy", "grafana", "dashboards");
  private static final Pattern VARIABLE_REGEX = Pattern.compile("\"regex\": \"/(.+?)/\"");

  private final List<FamilyDefinition> families = Registry.load().families();

  @Test
  void theVariableFamilyOffersTheFamilyOfEverySpan() throws IOException {
    Matcher regex = VARIABLE_REGEX.matcher(dashboard("family"));
    assertThat(regex.find()).isTrue();
    Pattern familyOfSpan = Pattern.compile(regex.group(1));
    assertThat(families).hasSizeGreaterThan(10);
    for (FamilyDefinition family : families) {
      assertThat(family.spans())
          .allSatisfy(
              span ->
                  assertThat(span.name())
                      .matches(familyOfSpan)
                      .satisfies(
                          name ->
                              assertThat(familyOfSpan.matcher(name).replaceAll("$1"))
                                  .isEqualTo(family.id())));
    }
  }

  @Test
  void theMetricsOfAFamilyBeginWithItsNameAndWithNoOther() {
    for (FamilyDefinition family : families) {
      assertThat(family.metrics())
          .allSatisfy(
              metric ->
                  assertThat(families)
                      .filteredOn(
                          other -> metric.name().replace('.', '_').matches(other.id() + "_.+"))
                      .containsExactly(family));
    }
  }

  private static String dashboard(String name) throws IOException {
    String json = Files.readString(DASHBOARDS.resolve(name + ".json"));
    assertThat(new Load(LoadSettings.builder().build()).loadFromString(json)).isNotNull();
    return json;
  }
}
