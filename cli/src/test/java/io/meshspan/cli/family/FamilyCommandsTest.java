package io.meshspan.cli.family;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class FamilyCommandsTest {
  private static final String FAMILIES = "--families=" + GeneratedCodeTest.FAMILIES;

  private static final String LOOKUP =
      """
      {"resourceSpans": [{"resource": {"attributes": [
          {"key": "service.name", "value": {"stringValue": "dht"}},
          {"key": "mesh.node.id", "value": {"stringValue": "node-%s"}}]},
        "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "00000000000000a1", "name": "dht.lookup",
          "kind": 2, "startTimeUnixNano": "%s000000", "endTimeUnixNano": "%s000000", "attributes": [
            {"key": "dht.key", "value": {"stringValue": "key-7"}},
            {"key": "dht.result", "value": {"stringValue": "%s"}}]}]}]}]}
      """;

  @TempDir Path folder;

  /** Three nodes take turns, with 30 lookups a second. */
  private static String lookup(int number, long millis, String outcome) {
    long start = 1_700_000_000_000L + 33L * number;
    return LOOKUP.formatted(1 + number % 3, 1 + number, start, start + millis, outcome);
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  void aFamilysRuleFiresOnAnErrorOutcomeAndCanBeTuned() throws IOException {
    String spans = file("spans.json", lookup(0, 5, "gave_up"));
    String settings =
        file("settings.yaml", "rules: [{kind: dht-failed-lookups, severity: critical}]");

    assertThat(CommandOutput.of("findings", spans).text()).doesNotContain("Failed lookups");
    assertThat(CommandOutput.of("findings", FAMILIES, spans).text())
        .contains(
            "WARNING",
            "Failed lookups: node-1",
            "node-1 gave up on key-7.",
            "Refresh the routing table.");
    assertThat(
            CommandOutput.of("findings", FAMILIES, "--diagnosis-settings", settings, spans).text())
        .contains("CRITICAL");
  }

  @ParameterizedTest
  @CsvSource({"dht.lookup, slow-replica", "dht.refresh_table, dht-slow-refresh"})
  void aSlowNodeIsOneIncidentWithOrWithoutARule(String span, String kind) throws IOException {
    String spans =
        IntStream.range(0, 6_000)
            .mapToObj(i -> lookup(i, i > 5_000 && i % 3 == 2 ? 300 : 5, "found"))
            .collect(Collectors.joining())
            .replace("dht.lookup", span);

    assertThat(CommandOutput.of("findings", "-v", FAMILIES, file("spans.json", spans)).text())
        .contains(kind, ": node-3", "1 incident");
  }

  @Test
  void aMemberThatStopsSendingIsReported() throws IOException {
    String spans =
        IntStream.range(0, 6_000)
            .filter(i -> i < 4_000 || i % 3 != 2)
            .mapToObj(i -> lookup(i, 5, "found"))
            .collect(Collectors.joining());

    assertThat(CommandOutput.of("findings", "-v", FAMILIES, file("spans.json", spans)).text())
        .contains("silent", ": node-3", "1 incident");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      found | 0 | No problems in 1 span of known families.
      fuond | 1 | dht.lookup: dht.result is "fuond", but must be one of found, gave_up (1 span, trace
      """)
  void lintFailsOnlyOnAProblem(String outcome, int exitCode, String text) throws IOException {
    CommandOutput output =
        CommandOutput.of("lint", FAMILIES, file("spans.json", lookup(0, 5, outcome)));

    assertThat(output.out()).contains(text);
    assertThat(output.exitCode()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, No problems in 6 spans",
    "2, 1, 'two-leaders: Term 7 has more than one leader: node-1 reports node-1; node-2 reports node-2.'"
  })
  void lintChecksInvariants(int leaderOfSecondNode, int exitCode, String text) throws IOException {
    String status =
        """
        {"traceId": "%032x", "id": "00000000000000a1", "name": "raft.status", "timestamp": %s000000,
         "duration": 1, "localEndpoint": {"serviceName": "db"}, "tags": {"mesh.node.id": "node-%s",
         "raft.term": "7", "raft.role": "%s", "raft.leader.id": "node-%s"}}
        """;
    String spans =
        IntStream.range(0, 6)
            .mapToObj(
                i -> {
                  int node = 1 + i % 2;
                  int leader = node == 1 ? 1 : leaderOfSecondNode;
                  String role = node == leader ? "leader" : "follower";
                  return status.formatted(1 + i, 1_700_000_000 + i / 2, node, role, leader);
                })
            .collect(Collectors.joining(",", "[", "]"));

    CommandOutput output = CommandOutput.of("lint", file("spans.json", spans));

    assertThat(output.out()).contains(text);
    assertThat(output.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void lintAcceptsUndeclaredNamesOnlyOnRequest() throws IOException {
    String spans = file("spans.json", lookup(0, 5, "found").replace("dht.result", "dht.extra"));

    assertThat(CommandOutput.of("lint", FAMILIES, spans).exitCode()).isEqualTo(1);
    assertThat(CommandOutput.of("lint", FAMILIES, "--allow-undeclared", spans).exitCode()).isZero();
  }

  @Test
  void lintFailsIfItHasNotCheckedTheSpans() throws IOException {
    CommandOutput unknown = CommandOutput.of("lint", file("spans.json", lookup(0, 5, "found")));
    CommandOutput damaged =
        CommandOutput.of(
            "lint", FAMILIES, file("cut.json", lookup(0, 5, "found") + "{\"resourceSpans\": [{"));

    assertThat(unknown.err()).contains("add yours with --families");
    assertThat(List.of(unknown.exitCode(), damaged.exitCode())).containsOnly(1);
  }

  @Test
  void aMistakeInAFamilyEndsTheCommandWithItsPlace() throws IOException {
    CommandOutput output =
        CommandOutput.of(
            "generate",
            "--families",
            file("dht.yaml", "groups:\n\t- id: a"),
            "--package=a",
            "--out=" + folder.resolve("out"));

    assertThat(output.err()).contains("dht.yaml:2:1", "TAB");
    assertThat(output.exitCode()).isEqualTo(1);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --language=go     | --families=. | must be java or python; for go, use --weaver
      --language=python | --package=a  | --package is only for Java
      --language=python | --weaver     | leave out --language
      """)
  void generateRefusesOptionsOfDifferentLanguages(String first, String second, String error) {
    CommandOutput output = CommandOutput.of("generate", first, second, "--out=" + folder);

    assertThat(output.err()).contains(error);
    assertThat(output.exitCode()).isEqualTo(2);
  }

  @Test
  void aFamilysRuleMayReadUndeclaredSpansAndSaysIfTheyNeverArrive() throws IOException {
    String yaml = Files.readString(Path.of(GeneratedCodeTest.FAMILIES, "dht.yaml"));
    String rule =
        "  - {id: finding.refill, type: finding, sentence: Refilled., evidence: {span: refill*}}\n";
    String families = "--families=" + file("dht.yaml", yaml.replace("view:", rule + "view:"));
    String lookup = lookup(0, 5, "found");

    assertThat(
            CommandOutput.of(
                    "findings",
                    families,
                    file("a.json", lookup.replace("dht.lookup", "refill cache")))
                .text())
        .contains("Refilled.");
    assertThat(CommandOutput.of("findings", families, file("b.json", lookup)).text())
        .contains("The rule refill has seen no span \"refill*\".");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --expect=dht-failed-lookups    | gave_up | 0 |
      --expect-no=dht-failed-lookups | found   | 0 |
      --expect=dht-failed-lookups    | found   | 1 | expected dht-failed-lookups, but it did not fire
      --expect-no=dht-failed-lookups | gave_up | 1 | expected no dht-failed-lookups, but found: node-1 gave up on key-7.
      --expect-no=dht-slow-refresh   | found   | 1 | dht-slow-refresh was not tested: the files have no span
      --expect-no=dht-failed-lookup  | found   | 1 | did you mean dht-failed-lookups?
      """)
  void aRuleIsTestedOnAFileOfSpans(String option, String outcome, int exitCode, String error)
      throws IOException {
    CommandOutput output =
        CommandOutput.of("findings", FAMILIES, option, file("spans.json", lookup(0, 5, outcome)));

    assertThat(output.exitCode()).as(output.text()).isEqualTo(exitCode);
    assertThat(output.err()).contains(error == null ? "" : error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      unique: dht.result, per: dht.key        | 0 |
      unique: dht.reslt, per: dht.key         | 1 | no span probe with a value of dht.reslt and dht.key
      unique: dht.result, per: dht.kye        | 1 | no span probe with a value of dht.result and dht.kye
      unique: dht.key, attribute: kind, is: a | 1 | no span probe with a value of dht.key
      attribute: size, above: 9               | 1 | no span probe with a value of size
      attribute: error.type, is: timeout      | 0 |
      attribute: dht.reslt, is: found         | 1 | no dht.reslt; did you mean dht.result?
      event: exception                        | 0 |
      event: retired                          | 1 | no retired; did you mean retried?
      """)
  void aRuleThatHasComparedNothingIsNotTested(String evidence, int exitCode, String error)
      throws IOException {
    String rule = "rules: [{kind: own, sentence: A., evidence: {span: probe, %s}}]";

    CommandOutput output =
        CommandOutput.of(
            "findings",
            "--diagnosis-settings=" + file("settings.yaml", rule.formatted(evidence)),
            "--expect-no=own",
            file(
                "spans.json",
                lookup(0, 5, "found")
                    .replace("dht.lookup\"", "probe\", \"events\": [{\"name\": \"retried\"}]")));

    assertThat(output.exitCode()).as(output.text()).isEqualTo(exitCode);
    assertThat(output.err()).contains(error == null ? "" : error);
  }

  private static String commit(int number, int node, int index, String hash) {
    long start = 1_700_000_000_000L + 10L * number;
    return LOOKUP
        .formatted(node, 1 + number, start, start + 1, hash)
        .replace("dht.lookup", "raft.commit")
        .replace("\"kind\": 2", "\"kind\": 1")
        .replace("dht.result", "raft.state.hash")
        .replace("dht.key", "raft.commit.index")
        .replace("\"stringValue\": \"key-7\"", "\"intValue\": " + index);
  }

  @Test
  void lintNamesAnInvariantThatHadNoValue() throws IOException {
    CommandOutput lint = CommandOutput.of("lint", file("spans.json", commit(0, 1, 5, "")));

    assertThat(lint.out().lines().filter(line -> line.startsWith("Not checked")))
        .containsExactly(
            "Not checked: diverged-replica: the files have no span raft.commit with a value of raft.state.hash and raft.commit.index");
  }

  @Test
  void aViolationIsFoundHoweverManyKeysLieBetweenItsSpans() throws IOException {
    String commits =
        IntStream.range(0, 12_000)
            .mapToObj(i -> commit(i, 1, i, "a"))
            .collect(Collectors.joining());
    String spans = file("spans.json", commits + commit(12_000, 2, 5, "b"));

    CommandOutput lint = CommandOutput.of("lint", spans);
    CommandOutput test = CommandOutput.of("findings", "--expect-no=diverged-replica", spans);

    assertThat(List.of(lint, test))
        .allSatisfy(
            each -> {
              assertThat(each.text()).contains("different states at index 5");
              assertThat(each.exitCode()).isEqualTo(1);
            });
  }

  @Test
  void hashesThatCouldNotBeComparedFailAlsoLongBeforeTheFilesEnd() throws IOException {
    String spans =
        file(
            "spans.json",
            commit(0, 1, 5, "hmac:01")
                + commit(1, 2, 5, "hmac:02")
                + commit(90_000, 1, 6, "hmac:03"));

    CommandOutput lint = CommandOutput.of("lint", spans);
    CommandOutput test = CommandOutput.of("findings", "--expect-no=diverged-replica", spans);

    assertThat(lint.out()).contains("cannot compare the hashes");
    assertThat(test.err()).contains("diverged-replica was not tested", "cannot compare the hashes");
    assertThat(List.of(lint.exitCode(), test.exitCode())).containsOnly(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      above: 20 | dht.hops | 0 | ok, 4 rules of your own
      above: 2s | dht.hops | 1 | above: 2s does not suit dht.hops
      above: 20 | dht.hpos | 1 | settings.yaml: line 4: unknown attribute "dht.hpos"; did you mean dht.hops?
      above: 20 | [a, b]   | 1 | settings.yaml: line 4: attribute takes one value
      """)
  void checkFailsOnAMistakeOrAWarningInAFamilyOrTheSettings(
      String bound, String attribute, int exitCode, String text) throws IOException {
    String yaml = Files.readString(Path.of(GeneratedCodeTest.FAMILIES, "dht.yaml"));
    String rule =
        "rules:\n- kind: own\n  sentence: A.\n  evidence: {span: dht.lookup, attribute: %s, above: 9}";

    CommandOutput output =
        CommandOutput.of(
            "check",
            "--families=" + file("dht.yaml", yaml.replace("above: 20", bound)),
            "--diagnosis-settings=" + file("settings.yaml", rule.formatted(attribute)));

    assertThat(output.text()).contains(text);
    assertThat(output.exitCode()).isEqualTo(exitCode);
  }
}
