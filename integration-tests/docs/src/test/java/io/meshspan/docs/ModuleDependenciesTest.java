package io.meshspan.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** The POMs follow the arrows of {@code docs/dev/architecture.md}. */
final class ModuleDependenciesTest {
  private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
  private static final XPath XPATH = XPathFactory.newInstance().newXPath();
  private static final List<Dependency> DEPENDENCIES = new ArrayList<>();

  /** A dependency between two modules, each named by its folder. */
  private record Dependency(Path from, Path to, boolean isForTests) {
    boolean isFrom(String... folders) {
      return List.of(folders).stream().anyMatch(from::startsWith);
    }

    boolean isTo(String... folders) {
      return List.of(folders).stream().anyMatch(to::startsWith);
    }
  }

  @BeforeAll
  static void readPoms() throws Exception {
    Map<Path, Node> poms = new HashMap<>();
    read(REPOSITORY, poms);
    Map<String, Path> folders = new HashMap<>();
    for (Path folder : poms.keySet()) {
      folders.put(XPATH.evaluate("/project/artifactId", poms.get(folder)), folder);
    }
    for (Path folder : poms.keySet()) {
      for (Node dependency :
          select(
              "(/project | //profile)/dependencies/dependency[groupId='io.meshspan']",
              poms.get(folder))) {
        Path to = folders.get(XPATH.evaluate("artifactId", dependency));
        DEPENDENCIES.add(
            new Dependency(folder, to, XPATH.evaluate("scope", dependency).equals("test")));
      }
    }
    assertThat(DEPENDENCIES)
        .contains(new Dependency(Path.of("libraries/sdk"), Path.of("libraries/api"), false));
  }

  private static void read(Path folder, Map<Path, Node> poms) throws Exception {
    Node pom =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(folder.resolve("pom.xml").toFile());
    poms.put(REPOSITORY.relativize(folder), pom);
    for (Node module : select("//modules/module", pom)) {
      read(folder.resolve(module.getTextContent()), poms);
    }
  }

  private static List<Node> select(String path, Node in) throws XPathExpressionException {
    NodeList nodes = (NodeList) XPATH.evaluate(path, in, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item).toList();
  }

  private static List<Dependency> ofMainCodeIn(String folder) {
    return DEPENDENCIES.stream().filter(each -> each.isFrom(folder) && !each.isForTests()).toList();
  }

  @Test
  void theProductDoesNotDependOnTheDemoOrTheCommandEvenInTests() {
    assertThat(DEPENDENCIES)
        .filteredOn(each -> each.isFrom("conventions", "libraries", "agent", "systems", "server"))
        .noneMatch(each -> each.isTo("demo", "cli", "bench", "examples", "integration-tests"));
  }

  @Test
  void librariesDependOnlyOnLibraries() {
    assertThat(ofMainCodeIn("libraries")).allMatch(each -> each.isTo("libraries"));
  }

  @Test
  void theServerDependsOnNoSystemAndNoTracingLibrary() {
    assertThat(ofMainCodeIn("server"))
        .allMatch(
            each ->
                each.isTo(
                    "server",
                    "conventions",
                    "libraries/append-log",
                    "libraries/diagram",
                    "libraries/linearizability"));
  }

  @Test
  void theDiagnosisAndTheQueriesDoNotDependOnEachOtherOrOnClickHouse() {
    assertThat(ofMainCodeIn("server/diagnosis"))
        .allMatch(each -> each.isTo("server/model", "conventions", "libraries/append-log"));
    assertThat(ofMainCodeIn("server/query"))
        .allMatch(each -> each.isTo("server/model", "server/store"));
  }

  @Test
  void theAgentDependsOnTheListOfSystemsButOnNoSingleOne() {
    assertThat(DEPENDENCIES)
        .filteredOn(each -> each.isFrom("agent") && each.isTo("systems"))
        .extracting(Dependency::to)
        .containsOnly(Path.of("systems"));
  }

  @Test
  void aSystemDependsOnNoOtherSystemAndNotOnTheServer() {
    assertThat(ofMainCodeIn("systems"))
        .filteredOn(each -> each.from().getNameCount() > 1)
        .allMatch(
            each ->
                each.isTo(
                    "libraries",
                    "agent/hooks",
                    "systems/fixture",
                    each.from().subpath(0, 2).toString()));
  }
}
