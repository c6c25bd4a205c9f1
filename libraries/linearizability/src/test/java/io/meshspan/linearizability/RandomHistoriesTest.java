package io.meshspan.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.linearizability.Operation.Outcome;
import io.meshspan.linearizability.Verdict.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the checker with a search through all orders. */
@Tag("slow")
final class RandomHistoriesTest {
  private static final int HISTORIES = 100_000;
  private static final List<List<String>> MIXES =
      List.of(
          List.of("read", "write"),
          List.of("read", "write", "cas"),
          List.of("read", "append"),
          List.of("read", "read", "write", "cas", "append"));

  private final Random random = new Random(Long.getLong("test.seed", 1));

  /** A register's true history, in which some operations see an older state, or have no effect. */
  private List<Operation> history() {
    List<String> types = MIXES.get(random.nextInt(MIXES.size()));
    boolean isUnique = random.nextBoolean();
    int spread = 1 + random.nextInt(6);
    List<String> states = new ArrayList<>(List.of(""));
    List<Operation> all = new ArrayList<>();
    for (int time = 0, size = 2 + random.nextInt(8); time < size; time++) {
      String type = types.get(random.nextInt(types.size()));
      String other = states.get(random.nextInt(states.size()));
      String state = random.nextInt(3) == 0 ? other : states.get(states.size() - 1);
      String value = isUnique ? "" + time : List.of("", "a", "b", "ab").get(random.nextInt(4));
      String expected = type.equals("cas") ? random.nextBoolean() ? state : other : "";
      Outcome outcome =
          type.equals("cas") && !expected.equals(state) ? Outcome.MISMATCH : Outcome.OK;
      if (outcome == Outcome.OK && !type.equals("read")) {
        states.add(type.equals("append") ? state + value : value);
      }
      int fate = random.nextInt(16);
      all.add(
          new Operation(
              "x",
              type,
              false,
              type.equals("read") ? state : value,
              expected,
              "",
              fate < 3 ? Outcome.UNKNOWN : fate == 3 ? Outcome.FAILED : outcome,
              time - random.nextInt(spread) / 2L,
              time + random.nextInt(spread) / 2L,
              "c",
              ""));
    }
    if (random.nextInt(10) == 0) { // a read from the future
      all.add(
          new Operation(
              "x", "read", false, "" + random.nextInt(9), "", "", Outcome.OK, 2, 4, "c", ""));
    }
    Collections.shuffle(all, random);
    return all;
  }

  /** The same register, without the pruning that needs its semantics. */
  private static Optional<String> apply(String state, Operation it) {
    boolean isPossible =
        it.is("write")
            || it.is("append")
            || state.equals(it.compared()) != (it.outcome() == Outcome.MISMATCH);
    return Optional.of(it.isReadOnly() ? state : (it.is("append") ? state : "") + it.value())
        .filter(any -> isPossible);
  }

  @Test
  void allVerdictsAreThoseOfABruteForceSearch() {
    Linearizability own = Linearizability.of("", RandomHistoriesTest::apply);
    int violations = 0;
    for (int i = 0; i < HISTORIES; i++) {
      List<Operation> history = history();
      Answer truth =
          Histories.isLinearizable("", history) ? Answer.LINEARIZABLE : Answer.NOT_LINEARIZABLE;

      Verdict verdict = Linearizability.ofRegisters().check(history);

      assertThat(verdict.answer()).as(history::toString).isEqualTo(truth);
      assertThat(own.check(history).answer()).as(history::toString).isEqualTo(truth);
      if (truth == Answer.NOT_LINEARIZABLE) {
        violations++;
        assertThat(verdict.operations()).hasSizeBetween(1, 8).isSubsetOf(history);
      }
    }
    assertThat(violations).isBetween(HISTORIES / 4, 3 * HISTORIES / 4);
  }
}
