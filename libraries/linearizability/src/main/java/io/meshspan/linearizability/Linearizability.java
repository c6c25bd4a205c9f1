package io.meshspan.linearizability;

import io.meshspan.linearizability.Operation.Outcome;
import io.meshspan.linearizability.Verdict.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Checks whether operations can be put into one order that respects their times and a sequential
 * model. Keys are checked separately and in parallel (Horn and Kroening, 2015). Immutable.
 *
 * <pre>{@code
 * Verdict verdict = Linearizability.ofRegisters().check(operations);
 * }</pre>
 */
public final class Linearizability {
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

  /** Each round gives a key this many times the steps, so that a hard key hides no violation. */
  private static final int GROWTH = 16;

  /** The earliest violation is the worst, since it may have caused the others. */
  private static final Comparator<Verdict> BY_SEVERITY =
      Comparator.comparing(Verdict::answer)
          .thenComparingLong(
              it -> -it.operations().stream().mapToLong(Operation::end).max().orElse(0));

  /** Creates a search for the operations of a key; null for registers. */
  private final Function<List<Operation>, Search<?>> ownSearch;

  private final Duration limit;
  private final boolean mayLackWrites;

  /** Takes a key, and it or one of its values. Returns the text that a sentence may show. */
  private final BinaryOperator<String> mask;

  private Linearizability(
      Function<List<Operation>, Search<?>> ownSearch,
      Duration limit,
      boolean mayLackWrites,
      BinaryOperator<String> mask) {
    this.ownSearch = ownSearch;
    this.limit = limit;
    this.mayLackWrites = mayLackWrites;
    this.mask = mask;
  }

  /** Each key is a register that is empty at first, with read, write, cas and append. */
  public static Linearizability ofRegisters() {
    return new Linearizability(null, DEFAULT_LIMIT, false, (key, text) -> text);
  }

  /** Each key begins in this state, and follows the model. */
  public static <S> Linearizability of(S initial, Model<S> model) {
    return new Linearizability(
        all -> new Search<>(all, initial, model, it -> it),
        DEFAULT_LIMIT,
        false,
        (key, text) -> text);
  }

  /** The verdict is undecided after this time, by default 30 s. */
  public Linearizability withTimeLimit(Duration time) {
    return new Linearizability(ownSearch, time, mayLackWrites, mask);
  }

  /** Unless the spans are complete, a value that nobody has written shows a missing one. */
  Linearizability forSpans(boolean isComplete, BinaryOperator<String> masking) {
    return new Linearizability(ownSearch, limit, !isComplete, masking);
  }

  /**
   * Checks a complete history with one clock, in any order. It uses up to a third of the heap.
   *
   * @return the violation of one key, if it finds any
   */
  public Verdict check(Collection<Operation> operations) {
    long deadline =
        System.nanoTime() + Math.min(TimeUnit.NANOSECONDS.convert(limit), Long.MAX_VALUE / 2);
    Map<String, List<Operation>> byKey = new LinkedHashMap<>();
    for (Operation each : operations) {
      String flaw = flawOf(each);
      if (!flaw.isEmpty()) {
        return new Verdict(Answer.UNDECIDED, flaw, List.of(each));
      } else if (each.outcome() != Outcome.UNKNOWN || !each.isReadOnly()) {
        byKey.computeIfAbsent(each.key(), any -> new ArrayList<>()).add(each);
      }
    }
    Verdict worst = Verdict.LINEARIZABLE;
    List<List<Operation>> open = List.copyOf(byKey.values());
    for (long steps = GROWTH; !open.isEmpty(); steps *= GROWTH) {
      long stepsEach = steps;
      List<Optional<Verdict>> verdicts =
          open.parallelStream().map(it -> checkKey(it, stepsEach, deadline)).toList();
      List<List<Operation>> stopped = new ArrayList<>();
      for (int i = 0; i < open.size(); i++) {
        Verdict verdict = verdicts.get(i).orElse(null);
        if (verdict == null) {
          stopped.add(open.get(i));
        } else if (BY_SEVERITY.compare(verdict, worst) > 0) {
          worst = verdict;
        }
      }
      open = stopped;
      if (worst.answer() == Answer.NOT_LINEARIZABLE) {
        break;
      } else if (!open.isEmpty() && System.nanoTime() - deadline > 0) {
        return tooHard(open.get(0), "time");
      }
    }
    return worst;
  }

  private String flawOf(Operation operation) {
    if (operation.end() < operation.start()) {
      return "an operation ends before it starts.";
    } else if (ownSearch == null
        && (operation.isOwn() || !Register.TYPES.contains(operation.type()))) {
      return "a register has no operation \"%s\". Check it in Java, with a model of your own."
          .formatted(Explanation.shortened(operation.type()));
    }
    return ownSearch == null
            && operation.outcome() == Outcome.MISMATCH
            && !operation.is(Operation.CAS)
        ? "a " + operation.type() + " has the outcome mismatch, which only a cas can have."
        : "";
  }

  /** Returns empty if it has run out of steps or time. */
  private Optional<Verdict> checkKey(List<Operation> all, long stepsEach, long deadline) {
    Runtime runtime = Runtime.getRuntime();
    long maxBytes = runtime.maxMemory() / 3 / Math.min(4, runtime.availableProcessors());
    List<Operation> effective = all.stream().filter(it -> it.outcome() != Outcome.FAILED).toList();
    try {
      List<Operation> suspects = ownSearch == null ? UniqueWrites.suspectsIn(effective) : effective;
      Search<?> search =
          ownSearch == null ? new Register(suspects).search() : ownSearch.apply(suspects);
      return switch (search.run(stepsEach * (all.size() + 1000L), deadline, maxBytes)) {
        case FOUND -> Optional.of(Verdict.LINEARIZABLE);
        case EXHAUSTED -> Optional.of(explain(search, suspects, all));
        case STOPPED -> Optional.empty();
      };
    } catch (OutOfMemoryError e) { // the size of a model's states is unknown
      return Optional.of(tooHard(all, "memory"));
    }
  }

  private Verdict explain(Search<?> search, List<Operation> suspects, List<Operation> all) {
    Explanation explanation = new Explanation(search, mask);
    if (ownSearch != null) {
      return explanation.ofOwnModel();
    }
    return new Register(suspects).isWritten(search.culprit().compared())
        ? explanation.ofRegister(suspects)
        : explanation.ofUnwrittenValue(all, mayLackWrites);
  }

  private Verdict tooHard(List<Operation> operations, String resource) {
    String key = operations.get(0).key();
    return Verdict.undecided(
        ("the check of the key %s has reached its limit of %s. Use more keys, with fewer concurrent"
                + " calls on each. Unique values without mismatches are fastest.")
            .formatted(Explanation.shortened(mask.apply("", key)), resource));
  }
}
