package io.meshspan.diagnosis.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.score.FaultPair.Outcome;
import io.meshspan.diagnosis.score.Scorecard.Notice;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScoreboardTest {
  private static final List<Fault> FAULTS =
      Labels.parse(
          """
          fault heap 100 200
            culprit node-1
            cause heap
            evidence node-1 && heap|GC
          fault disk 105 200
            culprit node-2
            cause disk
          """);
  private static final Fault HEAP = FAULTS.get(0);
  private static final Fault DISK = FAULTS.get(1);
  private static final String FULL_HEAP = "node-1 has a full heap.";
  private static final String SLOW_DISK = "node-2 has a slow disk.";

  private final IncidentHistory.Recorder recorder = new IncidentHistory.Recorder();

  /** An open finding about the node with which its sentence begins; a root if it has the id. */
  private static Finding alert(long id, long incident, String sentence) {
    return finding(id, incident, sentence, Confidence.LIKELY, OptionalLong.empty());
  }

  private static Finding finding(
      long id, long incident, String sentence, Confidence confidence, OptionalLong until) {
    Subject node = new Subject.OfNode(sentence.split(" ", 2)[0], true);
    FindingKey key = FindingKey.of(MeshId.of(new Resource(List.of())), "pause", node);
    FindingReport report =
        new FindingReport(key, false, "Pause", Playback.START, confidence, sentence, List.of());
    OptionalLong cause = id == incident ? OptionalLong.empty() : OptionalLong.of(incident);
    return new Finding(
        id,
        report,
        Playback.START,
        FindingState.of(until, OptionalLong.empty(), "", false),
        incident,
        cause,
        List.of());
  }

  private void at(double second, Finding... findings) {
    recorder.accept(List.of(findings), second);
  }

  private Scorecard card() {
    return new Scorecard(FAULTS, recorder.histories());
  }

  private Outcome pair() {
    return new Outcome(card(), card().verdict(HEAP), card().verdict(DISK));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          The heap of node-1 is full after 1.5 s. It is slow. | true
          node-1 logged "Fatal. Stopping." (Java heap space)  | true
          node-1 is slow. Its heap is full.                   | false
          The heap of node-12 is full.                        | false
          node-1 is slow.                                     | false
          """)
  void onlyTheFirstSentenceNamesARootCause(String rootCause, boolean isNamed) {
    assertThat(HEAP.isNamedBy(rootCause)).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GC takes 49 % of the time on node-1.                 | true
          GC takes 49 % of the time on node-2.                 | false
          node-1 logged an OutOfMemoryError in its heap.       | false
          node-1 logged "no room in the heap for 20 requests". | false
          """)
  void evidenceMustConcernTheFaultAndNotRepeatTheRootCause(String item, boolean counts) {
    String rootCause = "node-1 failed with OutOfMemoryError: no room in the heap for 7 requests.";

    assertThat(HEAP.isSupportedBy(item, rootCause)).isEqualTo(counts);
  }

  @Test
  void anAlertThatIsMergedLaterCountsButNamesNothing() {
    at(110, alert(1, 1, FULL_HEAP));
    at(112, alert(1, 1, FULL_HEAP), alert(2, 2, "node-1 is slow."));
    at(114, alert(1, 2, FULL_HEAP), alert(2, 2, "node-1 is slow."));
    Verdict verdict = card().verdict(HEAP);

    assertThat(verdict.alerts()).isEqualTo(2);
    assertThat(verdict.delay()).hasValue(10);
    assertThat(verdict.isNamedAtOnce()).isTrue();
    assertThat(verdict.isNamed()).isFalse();
    assertThat(card().verdict(DISK).isDetected()).isFalse();
  }

  @Test
  void anIncidentThatFiresAgainIsAnotherAlert() {
    at(110, alert(1, 1, FULL_HEAP));
    at(111, alert(1, 1, "node-1 still has a full heap."));
    at(120, finding(1, 1, FULL_HEAP, Confidence.LIKELY, OptionalLong.of(Playback.START)));
    at(130, alert(1, 1, FULL_HEAP));

    assertThat(card().notices()).map(Notice::second).containsExactly(110.0, 130.0);
  }

  @Test
  void aHintDoesNotDetectAFaultThatNeedsAnAlert() {
    at(110, finding(1, 1, FULL_HEAP, Confidence.POSSIBLE, OptionalLong.empty()));

    assertThat(card().verdict(HEAP).isDetected()).isFalse();
    assertThat(card().verdict(HEAP).isNamed()).isFalse();
  }

  @Test
  void anAlertBeforeTheInjectionOrLongAfterItIsInHealthyTime() {
    at(90, alert(1, 1, FULL_HEAP));
    at(240, alert(1, 1, FULL_HEAP), alert(2, 2, SLOW_DISK));

    assertThat(card().notices()).hasSize(2).allMatch(Notice::isHealthy);
    assertThat(card().verdicts()).noneMatch(Verdict::isDetected);
  }

  @Test
  void twoFaultsWithTheirOwnIncidentsAreSeparate() {
    at(110, alert(1, 1, FULL_HEAP), alert(2, 2, SLOW_DISK));

    assertThat(pair().isNamed()).isTrue();
  }

  @Test
  void aFaultWithinTheAlertOfAnotherIsDetectedButNotSeparate() {
    at(110, alert(1, 1, FULL_HEAP));
    at(115, alert(1, 1, FULL_HEAP), alert(2, 1, SLOW_DISK));

    assertThat(card().verdict(DISK).delay()).hasValue(10);
    assertThat(card().verdict(DISK).isNamed()).isFalse();
    assertThat(pair().isSeparate()).isFalse();
  }

  @Test
  void twoAlertsThatAreMergedLaterAreNotSeparate() {
    at(110, alert(1, 1, FULL_HEAP), alert(2, 2, SLOW_DISK));
    at(115, alert(1, 1, FULL_HEAP), alert(2, 1, SLOW_DISK));

    assertThat(pair().isSeparate()).isFalse();
  }

  @Test
  void eachPairNamesLabeledFaults() throws IOException {
    Map<String, Path> files =
        Recording.all().stream().collect(Collectors.toMap(Recording::nameOf, each -> each));
    for (FaultPair pair : FaultPair.all()) {
      for (String fault : List.of(pair.first(), pair.second())) {
        String[] parts = fault.split("/", 2);
        assertThat(Labels.of(files.get(parts[0]))).map(Fault::name).contains(parts[1]);
      }
    }
  }

  @Test
  void theCommandPrintsARowForEachFaultAndThePairsOfARecording() throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);

    Scoreboard.run(List.of("freeze"), out);
    Scoreboard.run(List.of("pairs", "kafka-3.9"), out);

    assertThat(text.toString(StandardCharsets.UTF_8))
        .containsPattern("freeze/pause +alert ")
        .contains("faults detected: 1 of 1")
        .containsPattern("pairs, cluster: two incidents in \\d of 1 ");
  }

  @Test
  void aPathSelectsARecordingThatIsNotInTheRepository(@TempDir Path folder) throws IOException {
    Path known =
        Recording.all().stream().filter(it -> it.endsWith("freeze.txt")).findAny().orElseThrow();
    Path fresh = Files.copy(known, folder.resolve("fresh.txt"));
    Files.copy(known.resolveSibling("freeze.faults"), folder.resolve("fresh.faults"));
    ByteArrayOutputStream text = new ByteArrayOutputStream();

    Scoreboard.run(List.of(fresh.toString()), new PrintStream(text, true, StandardCharsets.UTF_8));

    assertThat(text.toString(StandardCharsets.UTF_8))
        .containsPattern("fresh/pause +alert ")
        .contains("faults detected: 1 of 1");
  }

  @Test
  void mistakesInLabelsAndNamesAreReported() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Labels.parse("fault heap 100\n  culprit node-1"))
        .withMessage("fault heap 100 needs a line cause");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Labels.parse("fault heap soon"))
        .withMessageEndingWith("but got: fault heap soon");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Scoreboard.run(List.of("etcd"), System.out))
        .withMessageStartingWith("no recording begins with \"etcd\"");
  }
}
