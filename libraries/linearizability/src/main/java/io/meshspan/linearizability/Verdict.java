package io.meshspan.linearizability;

import java.util.List;

/**
 * The result of a check.
 *
 * @param reason a sentence; "" if the history is linearizable
 * @param operations the few that show a violation. The last is the one that no order explains.
 */
public record Verdict(Answer answer, String reason, List<Operation> operations) {
  static final Verdict LINEARIZABLE = new Verdict(Answer.LINEARIZABLE, "", List.of());

  /** Whether the history is linearizable, from the best answer to the worst. */
  public enum Answer {
    LINEARIZABLE,
    /** A limit was reached, or the history may be incomplete. */
    UNDECIDED,
    NOT_LINEARIZABLE
  }

  static Verdict undecided(String reason) {
    return new Verdict(Answer.UNDECIDED, reason, List.of());
  }

  /** For example {@code Not linearizable: c2 read x = 4 from n1, 310 ms after …}. */
  @Override
  public String toString() {
    return switch (answer) {
      case LINEARIZABLE -> "Linearizable.";
      case UNDECIDED -> "Undecided: " + reason;
      case NOT_LINEARIZABLE -> "Not linearizable: " + reason;
    };
  }
}
