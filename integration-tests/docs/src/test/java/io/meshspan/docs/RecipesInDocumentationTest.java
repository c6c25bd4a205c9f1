package io.meshspan.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The YAML in the manual and in {@code deploy/} is safe to apply to a running cluster. */
final class RecipesInDocumentationTest {
  private static final Pattern YAML_BLOCK = Pattern.compile("(?s)```yaml\\R(.*?)```");
  private static final Pattern IMAGE = Pattern.compile("\\bimage: *([^\\s,}]+)");
  private static final Pattern OWN_IMAGE = Pattern.compile("image: meshspan.*\\R(.*)");

  private static final List<String> recipes = new ArrayList<>();

  @BeforeAll
  static void readRecipes() throws IOException {
    for (Path page : Manual.pages()) {
      matches(YAML_BLOCK, Files.readString(page)).forEach(recipes::add);
    }
    try (Stream<Path> files = Files.walk(Manual.REPOSITORY.resolve("deploy"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
        if (!file.getParent().endsWith("templates")) { // HelmChartIT renders those
          recipes.add(Files.readString(file));
        }
      }
    }
  }

  /** Kubernetes pulls any other image at each start, which fails without its registry. */
  @Test
  void everyImageHasAFixedTag() {
    assertThat(recipes.stream().flatMap(recipe -> matches(IMAGE, recipe)))
        .isNotEmpty()
        .allMatch(image -> image.matches(".+:v?\\d[\\w.-]*"));
  }

  @Test
  void podsUseMeshspansImageOfTheirNode() {
    assertThat(recipesWith("containers:").flatMap(recipe -> matches(OWN_IMAGE, recipe)))
        .isNotEmpty()
        .allMatch(nextLine -> nextLine.contains("imagePullPolicy: IfNotPresent"));
  }

  /** A newer operator would otherwise assume its default Kafka in the old image. */
  @Test
  void strimzisImageComesWithItsVersion() {
    assertThat(recipesWith("kafkaContainer:").filter(IMAGE.asPredicate()))
        .isNotEmpty()
        .allSatisfy(recipe -> assertThat(recipe).containsPattern("(?m)^ {4}version: \\d"));
  }

  @Test
  void agentsInContainersGetTheSendingToken() {
    assertThat(recipesWith("meshspan-agent.jar=endpoint="))
        .isNotEmpty()
        .allSatisfy(recipe -> assertThat(recipe).contains(",token-file=", "send-token"));
  }

  @Test
  void aMissingTokenKeepsNoPodFromStarting() {
    assertThat(recipesWith("secretName: meshspan-send-token"))
        .isNotEmpty()
        .allMatch(recipe -> recipe.contains("meshspan-send-token, optional: true"));
  }

  private static Stream<String> recipesWith(String text) {
    return recipes.stream().filter(recipe -> recipe.contains(text));
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
