package io.meshspan.diagnosis.settings;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.meshspan.diagnosis.finding.Causality;
import io.meshspan.diagnosis.finding.Effect;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RuleSettingsParserTest {
  private final SettingsParser parser = new SettingsParser(FindingKinds.ofBuild());

  private static List<String> examplesOfTheManual() throws IOException {
    return Pattern.compile("(?s)```yaml\\R(.*?)```")
        .matcher(
            Files.readString(Path.of("../../docs/diagnosis/rules.md"))
                + Files.readString(Path.of("../../docs/reference/rule-format.md")))
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  @Test
  void theExamplesOfTheManualAreValid() throws IOException {
    assertThat(examplesOfTheManual())
        .hasSizeGreaterThan(3)
        .noneMatch(each -> parser.parse(each).equals(DiagnosisSettings.DEFAULTS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "min-silence: 9s\nrules:\n- kind: lagging-group\n  subjects: etl-*, b\n  threshold: 60 min\n  alert: no",
        "  Rules:\r\n    - Kind: lagging_group\t\r\n# a: b\r\n      subjects: “etl-*”, “b”\r\n      threshold: '1h'\r\n      alert: FALSE\r\n  min-silence: 9s",
        "---\nrules:\n  id: finding.lagging-group\n  subjects:\n    - etl-*\n    - b\n  threshold: 1h\n  alert: off\n\nmin-silence: 9s"
      })
  void everySpellingGivesTheSameRules(String text) {
    assertThat(parser.parse(text))
        .isEqualTo(
            parser.parse(
                "rules: [{kind: lagging-group, subjects: [etl-*, b], threshold: 1h, alert: false}]\nmin-silence: 9s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kind: lag~for: 1m                      | line 3: unknown kind "lag"
          kind: cut~fro: 1m                      | line 4: unknown key "fro"
          for: 1m                                | line 3: this entry has no kind
          kind: cut                              | line 3: this entry changes nothing
          kind: cut~for: 60                      | line 4: for cannot be "60"; write a time
          kind: cut~for:                         | line 4: for takes one value
          kind: cut~for: 1m~kind: drop           | line 5: kind is already set in line 3
          kind: cut~threshold: 3                 | line 4: cut has no threshold; it takes "for" and "alert"
          kind: cut~alert: never                 | line 4: alert cannot be "never"
          kind: cut~severity: high               | line 4: severity cannot be "high"; use one of critical, warning, info
          kind: cut~role: harm                   | line 4: role belongs to a new kind
          kind: cut~runbook: wiki/cut            | line 4: runbook cannot be "wiki/cut"; write an http
          kind: cut~runbook: javascript:alert(1) | line 4: runbook cannot be
          kind: cut~runbook: http://{node}/a     | line 4: runbook cannot be
          kind: cut~runbook: http://a/{host}     | line 4: unknown placeholder "host"; use one of kind, subject
          kind: cut~runbook: http://a/{node      | line 4: runbook has a stray brace
          kind: a~sentence: A.~evidence: {span: a}~next: Ask {kind}. | line 6: unknown placeholder "kind"
          kind: cut~sentence: Cut.               | line 4: sentence belongs to a new kind
          kind: cut~for: 1m~subjects: a b        | line 5: "a b" is not one name
          kind: cut~for: 1m~subjects: []         | line 5: this entry has no subjects
          kind: cut~for: 1m~subjects: *-eu       | line 5: invalid YAML
          kind: lagging-group~threshold: 1000    | line 4: threshold cannot be "1000"; write a time
          kind: hot-partition~threshold: 1,000   | line 4: threshold cannot be "1,000"
          kind: dead-cleaner~reports: 0          | line 4: reports cannot be "0"
          kind: cut~evidence: {span: a}          | line 3: the kind cut exists
          kind: own~evidence: {span: a}          | line 3: this entry has no sentence
          kind: cut~mesh: a~cluster: b~for: 1m   | line 4: mesh is another name for cluster
          kind: dead-cleaner~per_minute: -5      | line 4: per_minute cannot be "-5"
          kind: own~sentence: A.~evidence: {span: a, unless: {}} | line 5: an empty condition always holds
          kind: own~evidence: []                 | line 4: the rule has no evidence
          kind: own~evidence: {span: a, is: b}   | line 4: this entry has no attribute
          kind: own~evidence: {attribute: b}     | line 4: an attribute needs one comparison
          kind: own~evidence: {attribute: b, above: 5M}        | line 4: above cannot be "5M"
          kind: own~evidence: {attribute: duration, above: 50} | line 4: above: 50 means seconds; write a time
          kind: own~evidence: {span: a}~sentence: A {b         | line 5: the sentence has a stray brace
          kind: own~evidence: {span: a}~sentence: A {b:hex}    | line 5: unknown format "hex"
          kind: own~evidence: {span: a}~subjects: b            | line 5: subjects only selects what to tune
          """)
  void aMistakeNamesItsLine(String entry, String message) {
    assertThatExceptionOfType(InvalidSettingsException.class)
        .isThrownBy(
            () -> parser.parse("min-silence: 9s\nrules:\n  - " + entry.replace("~", "\n    ")))
        .withMessageContaining(message);
  }

  @Test
  void damagedTextIsReadOrRefusedWithOneOfItsLines() throws IOException {
    long seed = Long.getLong("test.seed", 20_261_231L);
    Random random = new Random(seed);
    String noise = "\"'[]{},:=#-%&!|>?\\ \n\t.09sm*“\u0001";
    int refused = 0;
    for (String example : examplesOfTheManual()) {
      for (int round = 0; round < 400; round++) {
        StringBuilder text = new StringBuilder(example);
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
          int at = random.nextInt(text.length());
          text.replace(
              at, at + random.nextInt(3), "" + noise.charAt(random.nextInt(noise.length())));
        }
        try {
          assertThat(parser.parse(text.toString()).rules().ownKinds())
              .noneMatch(each -> each.declared().isEmpty());
        } catch (InvalidSettingsException e) {
          refused++;
          assertThat(Long.parseLong(e.getMessage().replaceAll("(?s)^line (\\d+): .*", "$1")))
              .as("-Dtest.seed=%d: %s", seed, text)
              .isBetween(1L, text.toString().lines().count());
        }
      }
    }
    assertThat(refused).isPositive();
  }

  @Test
  void aFamilysRuleMeansTheSameInTheSettings() {
    FindingKind kind =
        parser
            .parse(
                """
                rules:
                  - id: finding.late-votes
                    type: finding
                    note: Copied from a family.
                    sentence: "{subject} has {raft.election.outcome}."
                    words: {raft.election.outcome: {timed_out: timed out}}
                    causes: [latency]
                    follows: [downtime]
                    follows_any: true
                    builds_up: true
                    rests_on: durations
                    precision: 5
                    lag: 1m
                    evidence: [{span: raft.leader_election}]
                """)
            .rules()
            .ownKinds()
            .get(0);

    assertThat(kind.causality())
        .isEqualTo(
            new Causality(
                Set.of(Effect.LATENCY),
                Set.of(Effect.DOWNTIME),
                Set.of(),
                5 * SECOND,
                60 * SECOND,
                true,
                true,
                "durations"));
    assertThat(FindingKinds.ofBuild().get("kill").mayCause(kind)).isTrue();
    assertThat(kind.words().at("/raft.election.outcome/timed_out").asText()).isEqualTo("timed out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          span: raft.comit                                   | unknown span "raft.comit"; did you mean raft.commit?
          span: raft.commit, attribute: raft.trem, above: 1  | unknown attribute "raft.trem"; did you mean raft.term?
          span: raft.commit, attribute: raft.term, above: 2s | above: 2s does not suit raft.term
          span: raft.commit, event: raft.nothing             | unknown event "raft.nothing"
          span: a, attribute: status, is: failed             | unknown value "failed"; use one of error, ok, unset
          span: a, attribute: b, of: c, above: 1GiB          | above: 1GiB is compared with a share
          span: a, attribute: status, is: "f*"               | unknown value "f*"
          span: a, attribute: status, is: "e*"               |
          span: a, attribute: b, above: 1e300                |
          span: ledger.post, attribute: b, above: 2s         |
          span: raft.commit, attribute: k8s.pod.name, is: a  |
          """)
  void aRuleThatCannotFireIsAWarning(String evidence, String warning) {
    assertThat(
            parser
                .parse("rules:\n  - {kind: own, sentence: A., evidence: {" + evidence + "}}")
                .rules()
                .warnings())
        .hasSize(warning == null ? 0 : 1)
        .allMatch(each -> each.startsWith("line 2: " + warning));
  }

  @Test
  void aHugeFileIsRefusedWithTheLimit() {
    assertThatExceptionOfType(InvalidSettingsException.class)
        .isThrownBy(() -> parser.parse("#\nignore-services: " + "a, ".repeat(400_000)))
        .withMessageStartingWith("line 2: the file exceeds the limit of 1,000,000 characters");
    assertThatExceptionOfType(InvalidSettingsException.class)
        .isThrownBy(() -> parser.parse("rules:\n- for: 1s\n  kind: " + "a,".repeat(50_000) + "a"))
        .withMessageStartingWith("line 3: kind exceeds the limit of 50000 names");
    String rule = "rules:\n- kind: a\n  sentence: A %s\n  evidence: [%s]";
    assertThatExceptionOfType(InvalidSettingsException.class)
        .isThrownBy(() -> parser.parse(rule.formatted("{a} ".repeat(5_000), "{span: a}")))
        .withMessageStartingWith("line 3: the sentence exceeds the limit of 2000 characters");
    assertThatExceptionOfType(InvalidSettingsException.class)
        .isThrownBy(() -> parser.parse(rule.formatted("b", "{span: a},".repeat(5_000))))
        .withMessageStartingWith("line 4: evidence exceeds the limit of 100 entries");
  }
}
