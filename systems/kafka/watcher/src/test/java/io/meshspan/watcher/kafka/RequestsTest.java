package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

final class RequestsTest {
  private long now;
  private final Pace pace = new Pace();
  private final Gaps gaps = new Gaps(any -> "no answer", () -> now);
  private final Requests requests = new Requests(gaps, pace, () -> now);
  private final List<List<Integer>> batches = new ArrayList<>();

  /** Broker 1 answers, and broker 2 fails unless the failure is null. */
  private Map<Integer, String> ask(long seconds, Throwable failure) {
    return requests.each(
        Fact.DISKS,
        List.of(1, 2),
        asked -> {
          batches.add(asked);
          now += seconds * SECOND;
          return id -> {
            KafkaFutureImpl<String> result = new KafkaFutureImpl<>();
            if (id == 2 && failure != null) {
              result.completeExceptionally(failure);
            }
            result.complete("answer");
            return result;
          };
        });
  }

  @Test
  void aRefusalLosesOnlyItsAnswerAndIsTriedAgainAfterAMinute() {
    assertThat(ask(0, new ClusterAuthorizationException(""))).containsOnlyKeys(1);
    ask(0, null);
    assertThat(gaps.sentences()).singleElement().asString().contains("Describe on the cluster");
    now += 100 * SECOND;
    ask(0, null);

    assertThat(batches).containsExactly(List.of(1, 2), List.of(1), List.of(1, 2));
    assertThat(gaps.sentences()).isEmpty();
  }

  @Test
  void aListIsNoLongerSuspectOnceItHasEntries() {
    gaps.mayBeHidden(Fact.DISKS, "No disk is visible");
    assertThat(gaps.sentences()).hasSize(1);
    ask(0, null);

    assertThat(gaps.sentences()).isEmpty();
  }

  @Test
  void otherFailuresAreAGapOnlyIfTheyRepeat() {
    ask(0, new TimeoutException());
    ask(0, new TimeoutException());
    assertThat(gaps.sentences()).isEmpty();
    ask(0, new TimeoutException());

    assertThat(gaps.sentences()).containsExactly("Disks are only partly watched: no answer.");
  }

  @Test
  void aSlowClusterIsAskedAThirdOfTheTimeUntilItRecovers() {
    ask(2, null);
    ask(4, null);

    assertThat(pace.pauseAfter(6 * SECOND, false)).isEqualTo(12 * SECOND);
    assertThat(pace.timeout()).isGreaterThan(10 * SECOND);
    ask(1, null);
    assertThat(pace.pauseAfter(SECOND, false)).isEqualTo(4 * SECOND);
  }

  @Test
  void timeoutsSlowItDownUnlessADeadBrokerExplainsThem() {
    ask(3, new TimeoutException());
    assertThat(pace.pauseAfter(3 * SECOND, true)).isEqualTo(2 * SECOND);
    ask(3, new TimeoutException());

    assertThat(pace.pauseAfter(3 * SECOND, false)).isEqualTo(3 * SECOND);
    assertThat(pace.timeout()).isEqualTo(6 * SECOND);
  }
}
