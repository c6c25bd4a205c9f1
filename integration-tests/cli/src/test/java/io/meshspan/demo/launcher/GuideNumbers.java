package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics in the documentation's Prometheus queries exist in a demo, with their labels. */
final class GuideNumbers {
  private static final Path DOCS = MeshspanProcess.REPOSITORY.resolve("docs");
  private static final Pattern BLOCK = Pattern.compile("(?s)```promql\n(.*?)```");

  /** The last column of a table, which has the queries. */
  private static final Pattern ROW = Pattern.compile("(?m)^\\|[^|\n]*\\?[^|\n]* \\| (`.*`) \\|$");

  private static final Pattern COMMENT = Pattern.compile("(?m)^#.*$");
  private static final Pattern GROUPS = Pattern.compile("\\b(?:by|on|without) \\([^)]*\\)");

  /** A metric name with its label conditions, but no function. */
  private static final Pattern CHOSEN =
      Pattern.compile("\\b([a-z][a-z0-9]*+(?:_[a-z0-9]++)++)(\\{[^}]*\\})?+(?!\\s*\\()");

  private final DemoApi api;
  private final int nodes;

  /**
   * Checks a demo with {@code --metrics}.
   *
   * @param nodes its number of nodes
   */
  GuideNumbers(DemoApi api, int nodes) {
    this.api = api;
    this.nodes = nodes;
  }

  void haveValues() throws IOException, InterruptedException {
    Set<String> wanted = wanted();
    assertThat(wanted).hasSizeGreaterThan(15);
    Set<String> impossible = new EverySpan(api).impossible();
    wanted.removeIf(number -> impossible.stream().anyMatch(span -> isOf(span, number)));
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              List<String> told = told();
              wanted.removeIf(number -> told.stream().anyMatch(line -> isThat(number, line)));
              assertThat(wanted).as("numbers that docs ask for and nothing tells").isEmpty();
            });
  }

  private static Set<String> wanted() throws IOException {
    Set<String> wanted = new TreeSet<>();
    try (Stream<Path> pages = Files.walk(DOCS)) {
      for (Path page : pages.filter(each -> each.toString().endsWith(".md")).toList()) {
        String text = Files.readString(page);
        Stream.concat(BLOCK.matcher(text).results(), ROW.matcher(text).results())
            .map(question -> COMMENT.matcher(question.group(1)).replaceAll(""))
            .map(question -> GROUPS.matcher(question).replaceAll(""))
            .flatMap(question -> CHOSEN.matcher(question).results())
            .map(MatchResult::group)
            .forEach(wanted::add);
      }
    }
    return wanted;
  }

  /** Whether the metric belongs to the family, such as {@code contract_gas_used_bucket}. */
  private static boolean isOf(String span, String number) {
    String family = span.substring(0, span.indexOf('.'));
    return number.startsWith(family + "_") || number.contains('"' + family + '.');
  }

  private List<String> told() throws IOException, InterruptedException {
    StringBuilder all = new StringBuilder(api.text(8888, "/metrics"));
    for (int node = 1; node <= nodes; node++) {
      all.append('\n').append(api.text(NodePorts.metrics(node, 0), "/metrics"));
    }
    return all.toString().lines().toList();
  }

  private static boolean isThat(String number, String line) {
    String[] parts = number.split("[{}]", -1);
    return line.matches("(?s)" + parts[0] + "[{ ].*")
        && (parts.length == 1 || Stream.of(parts[1].split(", *")).allMatch(line::contains));
  }
}
