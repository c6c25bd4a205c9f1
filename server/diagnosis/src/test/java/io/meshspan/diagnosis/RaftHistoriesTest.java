package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.SimulatedRaft.Bug;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Seeded histories of five minutes. {@code -Dhistories=N} runs more of them. */
final class RaftHistoriesTest {
  private static final int HISTORIES = Integer.getInteger("histories", 6);
  private static final int SECONDS = 300;

  /** What happens to spans on their way. All but the first also sample, repeat and reorder. */
  private enum Delivery {
    PROMPT(0, 0),
    WRONG_CLOCKS(25, 0),
    ALWAYS_LATE(0, 40);

    final double maxSkew;
    final double maxConstantDelay;

    Delivery(double maxSkew, double maxConstantDelay) {
      this.maxSkew = maxSkew;
      this.maxConstantDelay = maxConstantDelay;
    }
  }

  /**
   * The result of one history.
   *
   * @param hidesAClock whether a node's spans were held up from the first. Its clock's offset then
   *     cannot be told from their delay, and it looks just like a node that lags.
   */
  private record Outcome(
      long seed, SimulatedRaft raft, boolean hidesAClock, List<String> violations) {}

  private static Outcome run(long seed, Bug bug, Delivery delivery) {
    Random random = new Random(seed * 7_919);
    SimulatedRaft raft = new SimulatedRaft(random, bug, delivery.maxSkew);
    raft.run(SECONDS);
    List<Span> spans = raft.scene.spans();
    if (delivery != Delivery.PROMPT) {
      double kept = List.of(1.0, 0.6, 0.2).get(random.nextInt(3));
      spans.removeIf(any -> random.nextDouble() > kept);
      spans.addAll(spans.stream().filter(any -> random.nextInt(10) == 0).toList());
    }
    Map<Object, double[]> pipelines = new HashMap<>();
    boolean[] hidesAClock = {false};
    Diagnosis diagnosis =
        raft.scene.deliver(
            span -> {
              double time = raft.trueTimes.get(span);
              double[] own =
                  pipelines.computeIfAbsent(
                      span.resource(),
                      any -> new double[] {random.nextDouble(), random.nextDouble()});
              // For 40 of each 100 s, a process's spans are held up by 30 s.
              boolean isHeldUp = (time + 100 * own[1]) % 100 > 60;
              hidesAClock[0] |= isHeldUp && time < 1 && delivery == Delivery.WRONG_CLOCKS;
              return delivery == Delivery.PROMPT
                  ? time
                  : time
                      + own[0] * delivery.maxConstantDelay
                      + (isHeldUp && delivery == Delivery.WRONG_CLOCKS ? 30 : 0)
                      + 2 * random.nextDouble();
            });
    assertThat(diagnosis.coverage(Scene.nanos(SECONDS)).rules()).allMatch(it -> it.failures() == 0);
    List<String> violations =
        diagnosis.findings().stream()
            .map(each -> each.report())
            .filter(each -> !FindingKinds.ofBuild().get(each.kind()).invariants().isEmpty())
            .map(each -> each.kind() + ": " + each.sentence())
            .toList();
    return new Outcome(seed, raft, hidesAClock[0], violations);
  }

  private static List<Outcome> runAll(Bug bug, Delivery delivery) {
    return LongStream.range(0, HISTORIES).mapToObj(seed -> run(seed, bug, delivery)).toList();
  }

  @ParameterizedTest
  @EnumSource
  void aCorrectProtocolViolatesNoInvariant(Delivery delivery) {
    List<Outcome> all = runAll(Bug.NONE, delivery);
    long wrong = all.stream().filter(each -> !each.violations().isEmpty()).count();
    System.out.printf("No bug, %s: found in %d of %d histories%n", delivery, wrong, HISTORIES);

    for (Outcome each : all) {
      assertThat(each.raft().hadTwoLeadersInOneTerm()).isFalse();
      assertThat(each.violations())
          .as("seed %d", each.seed())
          .allMatch(it -> each.hidesAClock() && it.startsWith("stale-leader"));
    }
  }

  @Test
  void twoLeadersAreFoundInJustTheHistoriesThatHaveThem() {
    List<Outcome> all = runAll(Bug.COUNTS_ONLY_REACHABLE_VOTERS, Delivery.PROMPT);

    assertThat(all).anyMatch(each -> each.raft().hadTwoLeadersInOneTerm());
    for (Outcome each : all) {
      assertThat(has(each, "two-leaders"))
          .as("seed %d", each.seed())
          .isEqualTo(each.raft().hadTwoLeadersInOneTerm());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "COUNTS_ONLY_REACHABLE_VOTERS, two-leaders",
    "NEVER_STEPS_DOWN, stale-leader",
    "FORGETS_TERM, term-regression"
  })
  void aPlantedBugIsFoundHoweverItsSpansAreDelivered(Bug bug, String kind) {
    for (Delivery delivery : Delivery.values()) {
      long found = runAll(bug, delivery).stream().filter(each -> has(each, kind)).count();
      System.out.printf("%s, %s: found in %d of %d histories%n", bug, delivery, found, HISTORIES);
      assertThat(found).as("%s", delivery).isPositive();
    }
  }

  private static boolean has(Outcome outcome, String kind) {
    return outcome.violations().stream().anyMatch(each -> each.startsWith(kind));
  }
}
