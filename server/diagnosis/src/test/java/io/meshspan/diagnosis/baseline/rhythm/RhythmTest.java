package io.meshspan.diagnosis.baseline.rhythm;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.node.NullNode;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RhythmTest {
  private static final FindingKey KEY =
      FindingKey.of(MeshId.DEFAULT, KindNames.EMPTY_GROUP, new Subject.OfConsumerGroup("etl"));

  private final Rhythms rhythms = new Rhythms(new FindingLog(() -> {}, () -> {}), () -> {});
  private final Rhythm rhythm = rhythms.of(KEY, "");

  private void add(long since, long length) {
    assertThat(rhythm.add(since, since + length, 8 * DAY)).isTrue();
  }

  @Test
  void aLengthIsUsualOnceItHasOccurredAtTwoTimes() {
    add(DAY, HOUR);
    add(DAY + MINUTE, HOUR);
    assertThat(rhythm.usual(2 * DAY)).isZero();

    add(2 * DAY, 2 * HOUR);
    assertThat(rhythm.usual(3 * DAY)).isEqualTo(HOUR);
    assertThat(rhythm.longest(3 * DAY)).isEqualTo(2 * HOUR);
    assertThat(rhythm.countAtTimeOf(3 * DAY - 5 * MINUTE)).isEqualTo(2);
    assertThat(rhythm.countAtTimeOf(3 * DAY + HOUR)).isZero();
  }

  @Test
  void onlyTimeErasesIt() {
    add(DAY, HOUR);
    add(2 * DAY, HOUR);
    for (int i = 0; i < 100; i++) {
      add(3 * DAY + i * HOUR, (1 + i % 30) * MINUTE);
    }
    assertThat(rhythm.usual(8 * DAY)).isEqualTo(HOUR);
    assertThat(rhythm.usual(11 * DAY)).isLessThan(HOUR);

    rhythms.forgetExpired(20 * DAY);
    assertThat(rhythms.size()).isZero();
  }

  @Test
  void aStoredRhythmThatIsNullIsMalformed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rhythms.read(List.of(NullNode.getInstance()), 0));
  }
}
