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
import java.util.function.Function;
import java.util.function.Supplier;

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

  private Linearizability(
      Function<List<Operation>, Search<?>> ownSearch, Duration limit, boolean mayLackWrites) {
    this.ownSearch = ownSearch;
    this.limit = limit;
    this.mayLackWrites = mayLackWrites;
  }

  /** Each key is a register that is empty at first, with read, write, cas and append. */
  public static Linearizability ofRegisters() {
    return new Linearizability(null, DEFAULT_LIMIT, false);
  }

  /** Each key begins in this state, and follows the model. */
  public static <S> Linearizability of(S initial, Model<S> model) {
    return new Linearizability(
        all -> new Search<>(all, initial, model, it -> it), DEFAULT_LIMIT, false);
  }

  /** The verdict is undecided after this time, by default 30 s. */
  public Linearizability withTimeLimit(Duration time) {
    return new Linearizability(ownSearch, time, mayLackWrites);
  }

  /** A value that nobody has written then shows a missing operation, and no violation. */
  Linearizability withMissingWrites() {
    return new Linearizability(ownSearch, limit, true);
  }

  /**
   * Checks a complete history with one clock, in any order. It uses up to a third of the heap.
   *
   * @return the violation of one key, if it finds any
   */
  public Verdict check(Collection<Operation> operations) {
    long deadline = System.nanoTime() + limit.toNanos();
    Map<String, List<Operation>> byKey = new LinkedHashMap<>();
    for (Operation each : operations) {
      String flaw = flawOf(each);
      if (!flaw.isEmpty()) {
        return new Verdict(Answer.UNDECIDED, flaw, List.of(each));
      } else if (each.outcome() != Outcome.FAILED
          && (each.outcome() != Outcome.UNKNOWN || !each.isReadOnly())) {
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
    } else if (ownSearch == null && !Register.TYPES.contains(operation.type())) {
      return "a register has no operation \"%s\". Check it in Java, with a model of your own."
          .formatted(Explanation.shortened(operation.type()));
    }
    return ownSearch == null && operation.outcome() == Outcome.MISMATCH && !operation.is(Operation.CAS)
        ? "a " + operation.type() + " has the outcome mismatch, which only a cas can have."
        : "";
  }

  /** Returns empty if it has run out of steps or time. */
  private Optional<Verdict> checkKey(List<Operation> all, long stepsEach, long deadline) {
    long maxSteps = stepsEach * (all.size() + 1000L);
    if (ownSearch != null) {
      return run(() -> ownSearch.apply(all), all, maxSteps, deadline);
    }
    List<Operation> suspects = UniqueWrites.suspectsIn(all);
    return suspects.isEmpty()
        ? Optional.of(Verdict.LINEARIZABLE)
        : run(() -> new Register(suspects).search(), suspects, maxSteps, deadline);
  }

  private Optional<Verdict> run(
      Supplier<Search<?>> create, List<Operation> all, long maxSteps, long deadline) {
    Runtime runtime = Runtime.getRuntime();
    try {
      Search<?> search = create.get();
      long maxBytes = runtime.maxMemory() / 3 / Math.min(4, runtime.availableProcessors());
      return switch (search.run(maxSteps, deadline, maxBytes)) {
        case FOUND -> Optional.of(Verdict.LINEARIZABLE);
        case EXHAUSTED -> Optional.of(explain(search, all));
        case STOPPED -> Optional.empty();
      };
    } catch (OutOfMemoryError e) { // the size of a model's states is unknown
      return Optional.of(tooHard(all, "memory"));
    }
  }

  private Verdict explain(Search<?> search, List<Operation> all) {
    Explanation explanation = new Explanation(search);
    if (ownSearch != null) {
      return explanation.ofOwnModel();
    } else if (new Register(all).isWritten(search.culprit().compared())) {
      return explanation.ofRegister(all);
    }
    Verdict verdict = explanation.ofUnwrittenValue();
    return mayLackWrites
        ? new Verdict(
            Answer.UNDECIDED,
            verdict.reason() + " Spans may be missing, or the key was not empty at first.",
            verdict.operations())
        : verdict;
  }

  private static Verdict tooHard(List<Operation> operations, String resource) {
    return Verdict.undecided(
        ("the check of the key %s has reached its limit of %s. Write unique values, or use more"
                + " keys with fewer concurrent calls on each.")
            .formatted(Explanation.shortened(operations.get(0).key()), resource));
  }
}
