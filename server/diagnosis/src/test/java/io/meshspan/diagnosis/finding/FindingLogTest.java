package io.meshspan.diagnosis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingLogTest {
  private static final long SECOND = 1_000_000_000;
  private static final Subject OSLO = new Subject.OfNode("oslo", true);

  private final FindingLog log = new FindingLog(() -> {}, () -> {});

  private static FindingKey findingKey(String kind) {
    return FindingKey.of(MeshId.DEFAULT, kind, OSLO);
  }

  private void report(String kind, int since, int now) {
    log.report(
        new FindingReport(
            findingKey(kind), false, "", since * SECOND, Confidence.LIKELY, "", List.of()),
        now * SECOND,
        FindingLog.HOLD,
        now * SECOND);
  }

  @Test
  void aFindingThatEndedByALateSpanGoesOn() {
    report("partition", 100, 103);
    log.answer(findingKey("partition"), Health.recovered(105 * SECOND, 105 * SECOND), 105 * SECOND);
    var unused = log.flush(105 * SECOND);
    report("partition", 104, 108);

    assertThat(log.flush(108 * SECOND))
        .isEqualTo(log.history().findings())
        .singleElement()
        .matches(each -> each.isOpen() && each.report().since() == 100 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({"partition, 106", "pause, 104"})
  void aFaultAfterARecoveryIsAnotherFindingOfTheIncident(String kind, int since) {
    report(kind, 100, 103);
    log.answer(findingKey(kind), Health.recovered(105 * SECOND, 105 * SECOND), 105 * SECOND);
    report(kind, since, 110);

    assertThat(log.history().findings()).extracting(Finding::incident).containsExactly(1L, 1L);
  }

  @ParameterizedTest
  @CsvSource({"A lock is held for 9 s., 1", "The pool is full., 2", "'', 2"})
  void aSymptomThatReturnsReopensItsIncidentOnlyWithTheSameCulprit(String culprit, long incident) {
    FindingKey key = findingKey("slow-service");
    report(key.kind(), 100, 103);
    log.setCause(key, Optional.of(new Note(Note.Type.CAUSE, "A lock is held for 2 s.")));
    log.answer(key, Health.recovered(105 * SECOND, 105 * SECOND), 105 * SECOND);
    var unused = log.flush(105 * SECOND);

    report(key.kind(), 130, 133);
    log.setCause(
        key,
        culprit.isEmpty() ? Optional.empty() : Optional.of(new Note(Note.Type.CAUSE, culprit)));

    assertThat(log.flush(133 * SECOND)).extracting(Finding::incident).containsExactly(incident);
  }
}
