package io.meshspan.diagnosis.incident.silence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SilencesTest {
  private static final FindingMatcher NODE_2 = new FindingMatcher("", "node-2", "");

  @TempDir Path data;

  private static Instant at(long second) {
    return Instant.ofEpochSecond(1_790_000_000L + second);
  }

  private static long nanos(long second) {
    return at(second).getEpochSecond() * 1_000_000_000L;
  }

  private Silences openAt(long second) {
    return Silences.open(
        Clock.fixed(at(second), ZoneOffset.UTC), Optional.of(data.resolve("silences.json")));
  }

  private static FindingReport report(String kind, String subject) {
    String[] ends = subject.split("--", -1);
    Subject about =
        ends.length == 2
            ? Subject.OfLink.between(ends[0], ends[1])
            : new Subject.OfNode(subject, !subject.contains(" "));
    FindingKey findingKey = FindingKey.of(new MeshId("eu"), kind, about);
    return new FindingReport(findingKey, false, kind, nanos(0), Confidence.LIKELY, "", List.of());
  }

  /** With 0 for no end and no cause. */
  private static Finding finding(long id, String node, long foundAt, long until, long cause) {
    return finding(id, "silent", node, foundAt, until, cause);
  }

  private static Finding finding(
      long id, String kind, String node, long foundAt, long until, long cause) {
    return new Finding(
        id,
        report(kind, node),
        nanos(foundAt),
        FindingState.of(
            until == 0 ? OptionalLong.empty() : OptionalLong.of(nanos(until)),
            OptionalLong.empty(),
            "",
            false),
        1,
        cause == 0 ? OptionalLong.empty() : OptionalLong.of(cause),
        List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "'', node-2, '', cut, node-1--node-2, true",
    "'', node-2--node-1, '', cut, node-1--node-2, true",
    "'', node-1--node-2, '', silent, node-2, false",
    "'', node-2, '', silent, node-22, false",
    "'', node-*, '', silent, node-22, true",
    "'', node.2, '', silent, node-2, false",
    "'', web, '', slow-replica, web 5zrcz, true",
    "'', web, '', slow-replica, webshop 5zrcz, false",
    "'', node-2@eu, '', silent, node-2, true",
    "'', node-2@us, '', silent, node-2, false",
    "'', *eu, '', silent, node-2, false",
    "'', '', eu, silent, node-2, true",
    "'', node-2, us, silent, node-2, false",
    "silent, '', '', kill, node-2, true",
    "pause, '', '', kill, node-2, false",
    "cut, node-2, '', silent, node-2, false"
  })
  void aMatcherNeedsAllOfItsFields(
      String kind, String subject, String mesh, String found, String about, boolean matches) {
    assertThat(new FindingMatcher(kind, subject, mesh).test(report(found, about).findingKey()))
        .isEqualTo(matches);
  }

  @Test
  void aSilenceSurvivesARestartUntilItEnds() {
    Silence silence = openAt(10).add(NODE_2, at(100), "new disk", "");
    List<Finding> findings = List.of(finding(1, "node-2", 5, 0, 0), finding(2, "node-3", 5, 0, 0));

    assertThat(openAt(99).active()).containsExactly(silence);
    assertThat(openAt(99).silencedBy(findings)).containsOnlyKeys(1L).containsValue(silence.id());
    assertThat(openAt(100).silencedBy(findings)).isEmpty();
    assertThat(openAt(100).remove(silence.id())).isEmpty();
    assertThat(openAt(50).remove(silence.id())).contains(silence);
    assertThat(openAt(50).active()).isEmpty();
  }

  @Test
  void consequencesAreSilencedUntilTheyOutlastTheirCauseByAMinute() {
    var unused = openAt(10).add(NODE_2, at(1_000), "", "");
    List<Finding> chain =
        List.of(
            finding(1, "node-2", 5, 100, 0),
            finding(2, "out-of-sync", "node-3", 5, 110, 1),
            finding(3, "lost-leader", "node-4", 5, 0, 2));

    assertThat(openAt(160).silencedBy(chain)).containsOnlyKeys(1L, 2L, 3L);
    assertThat(openAt(161).silencedBy(chain)).containsOnlyKeys(1L, 2L);
  }

  @Test
  void aSilenceMutesNeitherTheFaultOfAnotherNodeNorWhatFollowsFromThat() {
    var unused = openAt(10).add(NODE_2, at(1_000), "", "");
    List<Finding> chain =
        List.of(
            finding(1, "node-2", 5, 0, 0),
            finding(2, "node-3", 5, 0, 1),
            finding(3, "out-of-sync", "node-3", 5, 0, 2));

    assertThat(openAt(20).silencedBy(chain)).containsOnlyKeys(1L);
  }

  @Test
  void aSilencedConsequenceLeavesItsCauseAlone() {
    var unused = openAt(10).add(NODE_2, at(1_000), "", "");

    assertThat(
            openAt(20)
                .silencedBy(List.of(finding(1, "node-1", 5, 0, 0), finding(2, "node-2", 5, 0, 1))))
        .containsOnlyKeys(2L);
  }

  @Test
  void historyIsNotSilencedButWhatLateSpansRevealIs() {
    var unused = openAt(10).add(NODE_2, at(1_000), "", "");

    assertThat(
            openAt(20)
                .silencedBy(List.of(finding(1, "node-2", 5, 9, 0), finding(2, "node-2", 15, 9, 0))))
        .containsOnlyKeys(2L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{\"version\": 1, \"silences\": [{",
        "{\"version\": 1, \"silences\": 7}",
        "{\"version\": 1, \"silences\": [{\"id\": \"a\"}]}",
        "{\"version\": 2, \"silences\": []}",
        """
        {"version": 1, "silences": [{"id": "a", "kind": "cut", "subject": "", "mesh": "",
          "until": "soon", "comment": "", "createdAt": "2026-01-01T00:00:00Z"}]}"""
      })
  void aDamagedFileIsSetAside(String content) throws IOException {
    Files.writeString(data.resolve("silences.json"), content);

    assertThat(openAt(0).active()).isEmpty();
    assertThat(data.resolve("silences.json.unreadable")).hasContent(content);
    assertThat(data.resolve("silences.json")).doesNotExist();
  }

  @Test
  void aSilenceWorksWhileItsFileCannotBeWritten() throws IOException {
    Files.createDirectory(data.resolve("silences.json.new"));
    Silences silences = openAt(0);

    assertThat(List.of(silences.add(NODE_2, at(10), "", ""))).isEqualTo(silences.active());
  }

  @Test
  void limitsAreExplained() {
    Silences silences = Silences.open(Clock.fixed(at(0), ZoneOffset.UTC), Optional.empty());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> silences.add(NODE_2, at(0), "", ""))
        .withMessageContaining("specify a later end");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> silences.add(NODE_2, Instant.MAX, "", ""))
        .withMessageContaining("at most a year");
    for (int i = 0; i < Silences.MAX_SILENCES; i++) {
      var unused = silences.add(NODE_2, at(1), "", "");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> silences.add(NODE_2, at(1), "", ""))
        .withMessageContaining("remove some");
  }

  @Test
  void aPartitionIsSilencedOnlyIfAllOfItsNodesAre() {
    FindingKey key =
        new FindingKey(
            new MeshId("eu"),
            "partition",
            List.of(new Subject.OfNode("node-2", true), new Subject.OfNode("node-3", true)));
    FindingReport report = new FindingReport(key, false, "", 0, Confidence.LIKELY, "", List.of());
    OptionalLong none = OptionalLong.empty();
    List<Finding> findings =
        List.of(new Finding(1, report, 0, FindingState.FIRING, 1, none, List.of()));

    var unused = openAt(10).add(NODE_2, at(1_000), "", "");
    assertThat(openAt(20).silencedBy(findings)).isEmpty();

    unused = openAt(10).add(new FindingMatcher("", "node-3", ""), at(1_000), "", "");
    assertThat(openAt(20).silencedBy(findings)).containsOnlyKeys(1L);
  }
}
