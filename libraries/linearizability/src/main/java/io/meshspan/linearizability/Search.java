package io.meshspan.linearizability;

import io.meshspan.linearizability.Operation.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Searches depth first for a linearization of one key's operations (Wing and Gong, 1993), and
 * visits no configuration twice (Lowe, 2017). Three rules prune it further:
 *
 * <ul>
 *   <li>A read that fits the state is taken at once, without trying alternatives.
 *   <li>Of unknown operations with the same effect, only the oldest unused one is tried.
 *   <li>A configuration is skipped if it has been reached with fewer unknown operations.
 * </ul>
 *
 * <p>It runs once. Not thread-safe.
 */
final class Search<S> {
  private static final int NONE = -1;

  /** Why the search has ended. */
  enum Result {
    FOUND,
    EXHAUSTED,
    STOPPED
  }

  private final Model<S> model;
  private final S initial;

  /** Those with a known outcome, and then the others; each ordered by their starts. */
  private final Operation[] operations;

  /** How many outcomes are known. It is also the head of the list of pending operations. */
  private final int known;

  private final int[] next;
  private final int[] previous;

  /** For each unknown operation, the one before it with the same effect. */
  private final int[] twins;

  /** For each configuration, the sets of unknown operations with which it has been reached. */
  private final Map<Configuration, List<BitSet>> visited = new HashMap<>();

  private long bytes;
  private Step furthest;

  /** The pending operations are those after {@code highest}, and the skipped ones before it. */
  private record Configuration(Object state, int highest, BitSet skipped) {}

  /** The end of a partial linearization. */
  private final class Step {
    final Step parent;
    final int taken;
    final int highest;
    final S state;
    final BitSet unknownTaken;

    /** The pending operation that ends first. Only those that start by then can be next. */
    int due = NONE;

    /** The operation to try next. */
    int candidate;

    boolean isForced;

    Step(Step parent, int taken, int highest, S state, BitSet unknownTaken) {
      this.parent = parent;
      this.taken = taken;
      this.highest = highest;
      this.state = state;
      this.unknownTaken = unknownTaken;
    }

    boolean allows(int index) {
      return due == NONE || operations[index].start() <= operations[due].end();
    }
  }

  /** Takes neither failed operations nor unknown reads. */
  Search(List<Operation> all, S initial, Model<S> model, Function<Operation, Object> effectOf) {
    this.model = model;
    this.initial = initial;
    operations =
        all.stream()
            .sorted(
                Comparator.comparing((Operation it) -> it.outcome() == Outcome.UNKNOWN)
                    .thenComparingLong(Operation::start))
            .toArray(Operation[]::new);
    known = (int) all.stream().filter(it -> it.outcome() != Outcome.UNKNOWN).count();
    next = new int[known + 1];
    previous = new int[known + 1];
    for (int i = 0; i <= known; i++) {
      next[i] = (i + 1) % (known + 1);
      previous[next[i]] = i;
    }
    twins = new int[operations.length - known];
    Map<Object, Integer> latest = new HashMap<>();
    for (int i = 0; i < twins.length; i++) {
      Integer twin = latest.put(effectOf.apply(operations[known + i]), i);
      twins[i] = twin == null ? NONE : twin;
    }
  }

  /**
   * Stops after so many steps, or at the deadline by {@code System.nanoTime()}.
   *
   * @param maxBytes beyond this, it forgets the visited configurations
   */
  Result run(long maxSteps, long deadline, long maxBytes) {
    Step step = enter(new Step(null, NONE, NONE, initial, new BitSet()));
    for (long steps = 1; next[known] != known; steps++) {
      if (steps > maxSteps || (steps % 256 == 0 && System.nanoTime() - deadline > 0)) {
        return Result.STOPPED;
      } else if (bytes > maxBytes) {
        visited.clear();
        bytes = 0;
      }
      int index = nextCandidate(step);
      if (index != NONE) {
        Optional<S> state = model.apply(step.state, operations[index]);
        step = state.isPresent() ? take(step, index, state.get()) : step;
      } else if (step.parent == null) {
        return Result.EXHAUSTED;
      } else {
        if (step.taken < known) {
          next[previous[step.taken]] = step.taken;
          previous[next[step.taken]] = step.taken;
        }
        step = step.parent;
      }
    }
    return Result.FOUND;
  }

  private int nextCandidate(Step step) {
    int index = step.candidate;
    if (step.isForced) {
      step.candidate = NONE;
      return index;
    } else if (index < known && step.allows(index)) {
      step.candidate = next[index];
      return index;
    }
    for (int i = step.unknownTaken.nextClearBit(Math.max(0, index - known));
        i < twins.length && step.allows(known + i);
        i = step.unknownTaken.nextClearBit(i + 1)) {
      if (twins[i] == NONE || step.unknownTaken.get(twins[i])) {
        step.candidate = known + i + 1;
        return known + i;
      }
    }
    return NONE;
  }

  private Step take(Step parent, int index, S state) {
    if (index < known) {
      next[previous[index]] = next[index];
      previous[next[index]] = previous[index];
      int highest = Math.max(parent.highest, index);
      return enter(new Step(parent, index, highest, state, parent.unknownTaken));
    }
    BitSet unknownTaken = (BitSet) parent.unknownTaken.clone();
    unknownTaken.set(index - known);
    return enter(new Step(parent, index, parent.highest, state, unknownTaken));
  }

  /** Chooses the step's first candidate. */
  private Step enter(Step step) {
    for (int i = next[known]; i != known && step.allows(i); i = next[i]) {
      if (operations[i].isReadOnly() && model.apply(step.state, operations[i]).isPresent()) {
        step.isForced = true;
        step.candidate = i;
        return step;
      } else if (step.due == NONE || operations[i].end() < operations[step.due].end()) {
        step.due = i;
      }
    }
    step.isForced = step.due == NONE || !visit(step);
    step.candidate = step.isForced ? NONE : next[known];
    if (!step.isForced && (furthest == null || isDueLater(step.due, furthest.due))) {
      furthest = step;
    }
    return step;
  }

  private boolean isDueLater(int one, int other) {
    long difference = Long.compare(operations[one].end(), operations[other].end());
    return difference > 0 || (difference == 0 && one > other);
  }

  /** Returns false if nothing new can follow from this step. */
  private boolean visit(Step step) {
    BitSet skipped = new BitSet();
    for (int i = next[known]; i < step.highest; i = next[i]) {
      skipped.set(step.highest - i);
    }
    List<BitSet> earlier =
        visited.computeIfAbsent(
            new Configuration(step.state, step.highest, skipped), any -> new ArrayList<>(1));
    for (BitSet each : earlier) {
      BitSet surplus = (BitSet) each.clone();
      surplus.andNot(step.unknownTaken);
      if (surplus.isEmpty()) {
        return false;
      }
    }
    bytes += 200 + skipped.size() / 8 + (step.taken < known ? 0 : step.unknownTaken.size() / 8);
    return earlier.add(step.unknownTaken);
  }

  /** After an exhausted search: the first operation that no order explains. */
  Operation culprit() {
    return operations[furthest.due];
  }

  /** One of the orders that explain all operations before the culprit, the last one first. */
  List<Operation> past() {
    return Stream.iterate(furthest, it -> it.parent != null, it -> it.parent)
        .map(it -> operations[it.taken])
        .toList();
  }

  /** The state after {@link #past}. */
  S lastState() {
    return furthest.state;
  }
}
