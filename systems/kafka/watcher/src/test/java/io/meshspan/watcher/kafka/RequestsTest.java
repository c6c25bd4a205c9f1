package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

final class RequestsTest {
  private long now;
  private Fact fact = Fact.REASSIGNMENTS;
  private final Pace pace = new Pace();
  private final Gaps gaps = new Gaps(any -> "no answer", () -> now);
  private final Requests requests = new Requests(gaps, pace, () -> now, Set.of());
  private final List<List<Integer>> batches = new ArrayList<>();

  /** Broker 1 answers, and broker 2 fails unless the failure is null. */
  private Map<Integer, String> ask(long seconds, Throwable failure) {
    return requests.each(
        fact,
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
    assertThat(sentences()).singleElement().asString().contains("Describe on the cluster");
    now += 100 * SECOND;
    ask(0, null);

    assertThat(batches).containsExactly(List.of(1, 2), List.of(1), List.of(1, 2));
    assertThat(sentences()).isEmpty();
  }

  @Test
  void aListIsNoLongerSuspectOnceItHasEntries() {
    gaps.mayBeHidden(Fact.DISKS, Optional.of("No disk is visible"));
    assertThat(sentences()).hasSize(1);
    gaps.mayBeHidden(Fact.DISKS, Optional.empty());

    assertThat(sentences()).isEmpty();
  }

  @Test
  void otherFailuresAreAGapOnlyIfTheyRepeat() {
    ask(0, new TimeoutException());
    ask(0, new TimeoutException());
    assertThat(sentences()).isEmpty();
    ask(0, new TimeoutException());

    assertThat(sentences())
        .containsExactly("Reassignments are not watched on kafka-2: the request times out.");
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

  @Test
  void theSuccessOfAnotherBatchDoesNotHideAFailure() {
    for (int i = 0; i < 3; i++) {
      ask(0, new TimeoutException());
      requests.each(fact, List.of(3), asked -> KafkaFuture::completedFuture);
    }

    assertThat(sentences()).hasSize(1);
  }

  @Test
  void aSingleFailureIsAGapForAScriptUntilTheFactIsRead() {
    ask(0, new TimeoutException());
    gaps.confirmAll();
    assertThat(sentences()).hasSize(1);
    ask(0, null);

    assertThat(sentences()).isEmpty();
  }

  @Test
  void aMalformedEntryIsFoundByHalvingAndThenLeftOut() {
    List<String> groups = IntStream.range(0, 200).mapToObj(each -> "g" + each).toList();
    List<Integer> calls = new ArrayList<>();
    for (int reading = 0; reading < 3; reading++) {
      AtomicInteger count = new AtomicInteger();
      Map<String, String> answers =
          requests.each(
              Fact.MEMBERS,
              groups,
              asked -> {
                count.incrementAndGet();
                return name ->
                    KafkaFuture.completedFuture(name)
                        .thenApply(
                            any -> {
                              if (asked.contains("g77")) {
                                throw new BufferUnderflowException();
                              }
                              return name;
                            });
              });
      assertThat(answers).hasSize(199).doesNotContainKey("g77");
      calls.add(count.get());
    }

    assertThat(calls).allMatch(each -> each <= 17).endsWith(1);
    assertThat(sentences())
        .singleElement()
        .asString()
        .startsWith("Members of groups are not watched for g77:");
  }

  @Test
  void searchesThatTimeOutBackOffAndDoNotSlowTheReadings() {
    fact = Fact.RECORD_AGES;
    for (int reading = 0; reading < 360; reading++) {
      ask(3, new TimeoutException());
      assertThat(pace.pauseAfter(3 * SECOND, false)).isEqualTo(2 * SECOND);
      assertThat(sentences()).hasSize(1);
      now += 7 * SECOND;
    }

    assertThat(batches).hasSize(360).filteredOn(each -> each.contains(2)).hasSize(6);
  }

  private List<String> sentences() {
    return gaps.sentences().values().stream().flatMap(List::stream).toList();
  }
}
