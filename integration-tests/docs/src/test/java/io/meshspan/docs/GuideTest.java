package io.meshspan.docs;

import static io.meshspan.docs.Manual.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code in the manual is compiled in this repository; quoted artifacts and messages exist. */
final class GuideTest {
  private static final Path DOCS = REPOSITORY.resolve("docs");
  private static final Path FAMILIES = DOCS.resolve("applications/guide");

  /** The source in a comment, the imports, and the rest. */
  private static final Pattern SNIPPET =
      Pattern.compile("(?s)(?:<!-- (\\S+) -->\n)?```java\n((?:import [^\n]+\n)*)(.*?)```");

  private static final Pattern IMPORT_OF_TRACING =
      Pattern.compile(
          "import"
              + " io\\.(?:meshspan\\.(?:api|instrumentation|sdk)|opentelemetry)\\.[\\w.]*\\b(\\w+);");

  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<groupId>io\\.meshspan</groupId>\\s+<artifactId>(.*)</artifactId>\\s+<version>(.*)</version>");
  private static final Pattern NEEDED = Pattern.compile("(?:`|<artifactId>)(meshspan-[a-z-]+)[`<]");
  private static final Pattern MESSAGE = Pattern.compile("```text\n(.*)\n```");
  private static final Pattern REMARK = Pattern.compile("(?m)(?<![:\"])//.*$");
  private static final Pattern JOINED_TEXT = Pattern.compile("\"\\s*\\+\\s*\"");

  /** Where a page leaves out lines of the source. */
  private static final String LEFT_OUT = "// …\n";

  /**
   * Code on a page.
   *
   * @param place the page, and the file that it is taken from
   * @param file that file, as a comment names it
   * @param source its text
   * @param page the text of the page
   */
  private record Snippet(
      String place, String file, String source, String page, String imports, String code) {}

  @Test
  void everySnippetIsInItsSource() throws IOException {
    List<String> drifted = new ArrayList<>();
    for (Snippet snippet : snippets()) {
      String source = withoutSpace(snippet.source());
      Stream.concat(snippet.imports().lines(), Stream.of(snippet.code().split(LEFT_OUT)))
          .filter(part -> !source.contains(withoutSpace(part)))
          .forEach(part -> drifted.add(snippet.place() + ", from here on:\n" + rest(part, source)));
    }
    assertThat(drifted)
        .as("code in the manual that differs from its source: copy it from there again")
        .isEmpty();
  }

  /**
   * A reader who copies the code must find the names in it that are not of the mesh: on the page,
   * or by a link to the whole file.
   */
  @Test
  void everyPageHasTheImportsOfTracingThatItsCodeNeeds() throws IOException {
    List<String> missing = new ArrayList<>();
    for (Snippet snippet : snippets()) {
      Matcher imported = IMPORT_OF_TRACING.matcher(snippet.source());
      while (imported.find()) {
        Pattern name = Pattern.compile("\\b" + imported.group(1) + "\\b");
        if (name.matcher(snippet.code()).find()
            && !snippet.page().contains(imported.group())
            && !snippet.page().contains("](" + snippet.file() + ")")) {
          missing.add(snippet.place() + " lacks " + imported.group());
        }
      }
    }
    assertThat(missing).as("imports to put on top of code in the manual").isEmpty();
  }

  @Test
  void everyFamilyHasAPage() {
    assertThat(SpanCatalog.spans().stream().map(SpanDescription::family).distinct())
        .hasSizeGreaterThan(10)
        .allSatisfy(family -> assertThat(FAMILIES.resolve(family + ".md")).isRegularFile());
  }

  @Test
  void everyArtifactThatAReaderNeedsIsBuilt() throws IOException {
    List<String> named = new ArrayList<>();
    for (Path page : pages()) {
      Matcher dependency = DEPENDENCY.matcher(Files.readString(page));
      while (dependency.find()) {
        named.add("<version>" + dependency.group(2) + "</version>\n  <packaging>pom</packaging>");
        named.add(artifact(dependency.group(1)));
      }
    }
    assertThat(named).isNotEmpty();
    for (SpanDescription span : SpanCatalog.spans()) {
      Matcher needed = NEEDED.matcher(Files.readString(FAMILIES.resolve(span.family() + ".md")));
      assertThat(needed.find()).as("the artifact that %s.md needs", span.family()).isTrue();
      named.add(artifact(needed.group(1)));
    }
    String build =
        Files.readString(REPOSITORY.resolve("pom.xml"))
            + Files.readString(REPOSITORY.resolve("libraries/bom/pom.xml"));
    assertThat(named.stream().filter(each -> !build.contains(each)).distinct())
        .as("artifacts in the manual that the build does not have")
        .isEmpty();
  }

  private static String artifact(String name) {
    return "<artifactId>" + name + "</artifactId>";
  }

  /** The manual quotes log messages exactly, so that a search finds them. */
  @Test
  void everyMessageOfTheLogIsQuotedAsItIsSaid() throws IOException {
    StringBuilder sources = new StringBuilder();
    for (String module : List.of("libraries/api", "libraries/sdk", "agent", "agent/hooks")) {
      try (Stream<Path> files = Files.walk(REPOSITORY.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sources.append(JOINED_TEXT.matcher(Files.readString(file)).replaceAll(""));
        }
      }
    }
    List<String> quoted =
        MESSAGE
            .matcher(Files.readString(DOCS.resolve("operate/troubleshooting.md")))
            .results()
            .flatMap(message -> Stream.of(message.group(1).split("…")))
            .toList();
    assertThat(quoted).isNotEmpty();
    assertThat(quoted.stream().filter(part -> sources.indexOf(part) < 0))
        .as("parts of messages in troubleshooting.md that nothing says")
        .isEmpty();
  }

  private static List<Snippet> snippets() throws IOException {
    List<Snippet> snippets = new ArrayList<>();
    for (Path page : pages()) {
      String text = Files.readString(page);
      Matcher found = SNIPPET.matcher(text);
      while (found.find()) {
        Path source = REPOSITORY.resolve(String.valueOf(found.group(1)));
        assertThat(source)
            .as("the file that a comment in %s names above its code:%n%s", page, found.group(3))
            .isRegularFile();
        snippets.add(
            new Snippet(
                REPOSITORY.relativize(page) + " shows code of " + REPOSITORY.relativize(source),
                found.group(1),
                Files.readString(source),
                text,
                found.group(2),
                found.group(3)));
      }
    }
    assertThat(snippets).hasSizeGreaterThan(10);
    return snippets;
  }

  /** The users' pages, without the generated reference. */
  private static List<Path> pages() {
    return Manual.pages().stream()
        .filter(page -> page.startsWith(DOCS) || page.equals(REPOSITORY.resolve("README.md")))
        .filter(page -> !page.startsWith(DOCS.resolve("reference")))
        .filter(page -> !page.startsWith(DOCS.resolve("dev")))
        .toList();
  }

  /** What is left of the code from the first line on with which it is not in the source. */
  private static String rest(String code, String source) {
    int begin = 0;
    for (int end = code.indexOf('\n'); end >= 0; end = code.indexOf('\n', end + 1)) {
      if (!source.contains(withoutSpace(code.substring(0, end)))) {
        break;
      }
      begin = end + 1;
    }
    return code.substring(begin);
  }

  /** How lines are broken, and what is said beside them, is another matter on a page. */
  private static String withoutSpace(String code) {
    return REMARK.matcher(code).replaceAll("").replaceAll("\\s+", "");
  }
}
