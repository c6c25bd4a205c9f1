package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingFloodsTest {
  private int dropped;
  private long now = 100 * SECOND;
  private FindingLog log = newLog();

  private FindingLog newLog() {
    return new FindingLog(() -> dropped++, () -> {});
  }

  private static FindingKey key(String mesh, String kind, String name) {
    return FindingKey.of(new MeshId(mesh), kind, new Subject.OfConsumerGroup(name));
  }

  private FindingKey report(FindingKey key, Confidence confidence) {
    log.report(
        new FindingReport(key, false, "", now, confidence, "", List.of()),
        now,
        FindingLog.HOLD,
        now);
    return key;
  }

  private List<FindingKey> flood(int meshes, Confidence confidence) {
    return IntStream.range(0, 600)
        .mapToObj(i -> report(key("m" + i % meshes, "empty-group", "g" + i), confidence))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "1, POSSIBLE, m0, empty-group, LIKELY",
    "600, POSSIBLE, m0, empty-group, LIKELY",
    "1, POSSIBLE, m0, stuck-consumer, POSSIBLE",
    "1, CERTAIN, m0, silent, LIKELY",
    "1, CERTAIN, eu, empty-group, LIKELY",
    "1, LIKELY, m0, empty-group, VERY_LIKELY",
    "600, CERTAIN, m0, silent, LIKELY"
  })
  void aFloodShutsOutNoOtherFindingAlsoAfterARestore(
      int meshes, Confidence ofFlood, String mesh, String kind, Confidence confidence) {
    flood(meshes, ofFlood);
    List<Finding> stored = log.history().findings();
    assertThat(log.isOpen(report(key(mesh, kind, "important"), confidence))).isTrue();

    log = newLog();
    log.restore(stored, now, now);
    FindingKey important = report(key(mesh, kind, "important"), confidence);
    flood(meshes, ofFlood);

    assertThat(log.isOpen(important)).isTrue();
    assertThat(log.open()).hasSizeLessThanOrEqualTo(500);
  }

  @ParameterizedTest
  @CsvSource({"1, LIKELY", "7, POSSIBLE", "7, LIKELY"})
  void aFlappingFindingCausesNoChurnInAFlood(int meshes, Confidence confidence) {
    for (int round = 0; round < 5; round++) {
      flood(meshes, confidence);
      log.answer(
          report(key("eu", "kill", "oslo"), Confidence.CERTAIN), Health.recovered(now, now), now);
      List<Finding> changed = log.flush(now);
      now += SECOND;

      if (round > 1) {
        assertThat(changed).extracting(each -> each.report().kind()).containsExactly("kill");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"POSSIBLE, empty-group", "CERTAIN, kill"})
  void aFloodLeavesEndedAlertsInTheHistory(Confidence confidence, String kind) {
    FindingKey alert = report(key("m0", kind, "important"), Confidence.LIKELY);
    log.answer(alert, Health.recovered(now, now), now);

    for (int i = 0; i < 1_100; i++) {
      log.answer(
          report(key("m0", "empty-group", "g" + i), confidence), Health.recovered(now, now), now);
    }

    assertThat(log.history().latest(alert)).isPresent();
    assertThat(log.history().findings()).hasSize(1_000);
  }

  @Test
  void onlyDroppedAlertsAreCountedAndRemembered() {
    assertThat(flood(1, Confidence.POSSIBLE))
        .noneMatch(key -> log.history().hasAlertedSince(key, 0));
    assertThat(dropped).isZero();

    assertThat(flood(1, Confidence.LIKELY))
        .allMatch(key -> log.history().hasAlertedSince(key, now));
    assertThat(log.open()).hasSize(600 - dropped);
    assertThat(log.history().hasAlertedSince(key("m0", "empty-group", "g599"), now + SECOND))
        .isFalse();
  }

  @Test
  void anAlertThatTheOperatorAskedForDisplacesOneOfItsOwnKind() {
    FindingKey important = key("m0", "empty-group", "important");
    log.setPriorities(key -> key.equals(important) ? Priority.REQUESTED : Priority.DEFAULT);
    flood(1, Confidence.LIKELY);

    assertThat(log.isOpen(report(important, Confidence.LIKELY))).isTrue();
    assertThat(log.flush(now))
        .filteredOn(Finding::isWithdrawn)
        .singleElement()
        .matches(each -> log.history().hasAlertedSince(each.report().findingKey(), now));
  }

  @Test
  void aLaterHintDoesNotEraseAnAlert() {
    FindingKey key = report(key("eu", "empty-group", "billing"), Confidence.LIKELY);
    log.answer(key, Health.recovered(now + SECOND, now + SECOND), now + SECOND);
    now += 100 * SECOND;

    report(key, Confidence.POSSIBLE);

    assertThat(log.history().hasAlertedSince(key, 100 * SECOND)).isTrue();
  }

  @Test
  void aCauseThatWasAHintJoinsTheIncidentThatHasFired() {
    FindingKey cause = report(key("eu", "stuck-consumer", "billing"), Confidence.POSSIBLE);
    FindingKey effect = report(key("eu", "failing-requests", "billing"), Confidence.LIKELY);
    var unused = log.flush(now);

    log.links()
        .link(
            log.history().latest(effect).orElseThrow(),
            log.history().latest(report(cause, Confidence.LIKELY)).orElseThrow());

    assertThat(log.history().findings()).extracting(Finding::incident).containsExactly(2L, 2L);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "7, 7", "600, 101"})
  void everyAlertOfAFloodIsListedOrCountedByASummary(int meshes, int mostSummaries) {
    flood(meshes, Confidence.LIKELY);

    List<FindingReport> summaries =
        log.flush(now).stream()
            .map(Finding::report)
            .filter(each -> each.subjectTexts().equals(List.of("others")))
            .toList();

    assertThat(summaries).hasSizeBetween(1, mostSummaries).noneMatch(FindingReport::isHint);
    int folded =
        summaries.stream().mapToInt(it -> Integer.parseInt(it.sentence().split(" ", 2)[0])).sum();
    assertThat(log.open().count() - summaries.size() + folded).isEqualTo(600);
  }

  @Test
  void aSummarySurvivesARestoreAndEndsAfterItsLastAlert() {
    flood(1, Confidence.LIKELY);
    var unused = log.flush(now);
    List<Finding> stored =
        log.history().findings().stream()
            .map(each -> FindingJson.read(FindingJson.write(each)))
            .toList();
    log = newLog();
    log.restore(stored, now, now);
    List<FindingKey> keys = flood(1, Confidence.LIKELY);
    unused = log.flush(now);
    assertThat(log.history().findings()).hasSize(451);

    keys.forEach(key -> log.answer(key, Health.recovered(now, now), now));
    unused = log.flush(now + 10 * SECOND);

    assertThat(log.open()).isEmpty();
  }
}
