package io.meshspan.linearizability;

import static io.meshspan.linearizability.Histories.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.linearizability.Verdict.Answer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LinearizabilityTest {
  private static final Linearizability COUNTER =
      Linearizability.of(
          0, (count, it) -> Optional.of(count + 1).filter(next -> it.mayHaveReturned(next)));

  private static Verdict check(String lines) {
    return Linearizability.ofRegisters().check(parse(lines.split("; ", -1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          0 1 c3 write x 4; 2 10 c1 write x 5; 20 30 c3 read x 5; 320 330 c2 read x 4 | c2 read x = 4, 310 ms after c1's write of 5 was acknowledged.
          0 1 c1 write x 4; 2 9 c1 write x 5 unknown; 20 30 c3 read x 5; 32 40 c2 read x 4 | c2 read x = 4, 2.0 ms after c3 had read 5.
          0 1 c1 write x 4; 2001 2002 c2 read x - | c2 read x and found nothing, 2.0 s after c1's write of 4 was acknowledged.
          0 1 c1 write x 4; 2 3 c1 write x -; 4 5 c2 read x 4 | c2 read x = 4, 1.0 ms after c1's delete was acknowledged.
          0 1 c2 read x 4; 2 3 c1 write x 4 | c2 read x = 4, before c1's write of 4 began.
          0 1 c1 write x 4 failed; 2 3 c2 read x 4 | c2 read x = 4, although c1's write of 4 had failed.
          2 3 c2 read x 4 | c2 read x = 4, but no recorded operation wrote that value.
          0 1 c1 write x 1; 3 5 c1 cas x 1>2; 3 6 c2 cas x 1>3 | c2's cas of x expected 1 and succeeded, which conflicts with c1's cas to 2.
          0 1 c1 cas x ->1; 2 3 c2 cas x ->2 | c2's cas of x expected nothing and succeeded, 1.0 ms after c1's cas to 1 was acknowledged.
          0 1 c1 write x 1; 2 3 c2 cas x 1>2 mismatch | c2's cas of x expected 1 and got a mismatch, 1.0 ms after c1's write of 1 was acknowledged.
          0 1 c1 append x a; 2 3 c2 append x b; 4 5 c1 append x c; 6 7 c3 read x ac | c3 read x = ac, 3.0 ms after c2's append of b was acknowledged.
          0 1 c1 append x a; 2 3 c2 append x b; 6 7 c3 read x ba | c3 read x = ba, which no order of the operations explains.
          """)
  void aViolationIsSaidInASentence(String history, String sentence) {
    assertThat(check(history)).hasToString("Not linearizable: " + sentence);
  }

  @ParameterizedTest
  @CsvSource({
    "0 1 c1 write x 1 unknown; 2 3 c1 write x 2; 50 60 c2 read x 1",
    "0 1 c1 write x 1 unknown; 50 60 c2 read x -",
    "0 1 c1 write x 1; 1 2 c2 read x -",
    "0 1 c1 write x 1; 2 3 c2 read y -; 4 5 c2 read x 7 unknown"
  })
  void unknownOutcomesEqualTimesAndOtherKeysAreNoViolation(String history) {
    assertThat(check(history)).hasToString("Linearizable.");
  }

  @Test
  void aLongHistoryIsReducedToTheFirstStaleReadAndTwoWrites() {
    List<Operation> history = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      int seen = i < 3_000 ? i : 2_999;
      history.addAll(
          parse(
              "%d %d c1 write x %d".formatted(10 * i, 10 * i + 1, i),
              "%d %d c2 read x %d".formatted(10 * i + 2, 10 * i + 3, seen)));
    }

    assertThat(Linearizability.ofRegisters().check(history).operations())
        .containsExactly(history.get(5_998), history.get(6_000), history.get(6_001));
  }

  @Test
  void aModelOfOnesOwnDecidesWhatIsPossible() {
    assertThat(COUNTER.check(parse("0 1 c1 next n - unknown", "2 3 c2 next n ->2")).answer())
        .isEqualTo(Answer.LINEARIZABLE);
    assertThat(COUNTER.check(parse("0 1 c1 next n ->1", "2 3 c2 next n ->1")))
        .hasToString(
            "Not linearizable: c2's next() on n returned 1, which the model rejects."
                + " After one order of the earlier calls, its state is 1.");
  }

  /** Each order of the concurrent appends gives another state, and none fits the last call. */
  private static List<Operation> hardKey() {
    List<Operation> all = new ArrayList<>(parse("2 3 c2 peek hard ->?"));
    IntStream.range(0, 30).forEach(i -> all.addAll(parse("0 1 c1 push hard " + i)));
    return all;
  }

  private static Linearizability stack(Duration limit) {
    return Linearizability.of(
            "", (all, it) -> Optional.of(all + it.value()).filter(any -> it.is("push")))
        .withTimeLimit(limit);
  }

  @Test
  void aTimeLimitIsNoPass() {
    assertThat(stack(Duration.ZERO).check(hardKey()).toString())
        .startsWith("Undecided: the check of the key hard has reached its limit of time.");
  }

  @Test
  void hardKeysHideNoViolationOfAnother() {
    List<Operation> history = hardKey();
    history.addAll(parse("0 1 c3 peek easy ->1"));

    assertThat(stack(ChronoUnit.FOREVER.getDuration()).check(history).reason())
        .startsWith("c3's peek() on easy");
  }

  @ParameterizedTest
  @CsvSource({
    "0 1 c1 dequeue x 1, a register has no operation \"dequeue\"",
    "1 0 c1 write x 1, ends before it starts",
    "0 1 c1 read x 1 mismatch, only a cas can have"
  })
  void aMalformedOperationIsUndecided(String history, String reason) {
    assertThat(check(history).toString()).startsWith("Undecided: ").contains(reason);
  }
}
