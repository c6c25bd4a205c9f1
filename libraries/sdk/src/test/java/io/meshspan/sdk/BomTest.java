package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The BOM has no parent POM that would keep its versions up to date. */
final class BomTest {
  private static final Path PROJECT = Path.of("..", "..");

  private static String read(String file) throws Exception {
    return Files.readString(PROJECT.resolve(file));
  }

  private static String first(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(text);
    assertThat(matcher.find()).as(pattern).isTrue();
    return matcher.group(1);
  }

  @Test
  void hasTheProjectsVersions() throws Exception {
    String parent = read("pom.xml");
    String bom = read("libraries/bom/pom.xml");
    assertThat(first("meshspan-bom</artifactId>\\s*<version>([^<]+)", bom))
        .isEqualTo(first("meshspan-parent</artifactId>\\s*<version>([^<]+)", parent));
    assertThat(first("opentelemetry-bom</artifactId><version>([^<]+)", bom))
        .isEqualTo(first("<opentelemetry.version>([^<]+)", parent))
        .isEqualTo(ClassPathProblem.OPENTELEMETRY);
  }

  @Test
  void hasEveryLibrary() throws Exception {
    Set<String> libraries = new TreeSet<>();
    for (String folder : List.of("libraries", "systems")) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(folder), 3)) {
        for (Path file : files.filter(each -> each.endsWith("pom.xml")).toList()) {
          String pom = Files.readString(file);
          if (pom.contains("</parent>") && !pom.contains("<maven.deploy.skip>true")) {
            libraries.add(first("</parent>\\s*<artifactId>([^<]+)", pom));
          }
        }
      }
    }
    assertThat(libraries).contains("meshspan-api", "meshspan-instrumentation-ratis");
    assertThat(
            Pattern.compile("<artifactId>(meshspan-[^<]+)</artifactId><version>")
                .matcher(read("libraries/bom/pom.xml"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet()))
        .containsAll(libraries);
  }
}
