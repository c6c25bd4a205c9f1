package io.meshspan.linearizability;

import static io.meshspan.linearizability.Operation.APPEND;
import static io.meshspan.linearizability.Operation.CAS;
import static io.meshspan.linearizability.Operation.READ;

import io.meshspan.linearizability.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a register with unique values in O(n log n), after Gibbons and Korach, Testing Shared
 * Memories, 1997. A write, the compare-and-sets that continue it, and their reads form a chain.
 * Chains do not interleave in any linearization. So there is one unless a chain is out of order, or
 * two chains must each come before the other.
 */
final class UniqueWrites {
  private final List<Operation> operations;
  private final Map<String, Value> byText;
  private final List<Value> values = new ArrayList<>();

  /** A value, with the times of its write and reads. The first of a chain gets those of all. */
  private static final class Value {
    /** Null for the empty register. */
    final Operation write;

    long firstEnd;
    long lastStart;
    Value next;
    Value chain;
    boolean isLinked;
    boolean isOrdered;

    Value(Operation write) {
      this.write = write;
      firstEnd = write == null ? Long.MIN_VALUE : write.deadline();
      lastStart = write == null ? Long.MIN_VALUE : write.start();
    }

    boolean isFromCas() {
      return write != null && write.is(CAS);
    }

    void include(long start, long end) {
      lastStart = Math.max(lastStart, start);
      firstEnd = Math.min(firstEnd, end);
    }
  }

  private UniqueWrites(List<Operation> operations) {
    this.operations = operations;
    byText = new HashMap<>(operations.size());
  }

  /**
   * Takes no failed operations. Returns those that are left to search: few, none, or all if values
   * repeat.
   */
  static List<Operation> suspectsIn(List<Operation> operations) {
    UniqueWrites register = new UniqueWrites(operations);
    return register.collect() && register.link()
        ? register.conflict().orElseGet(register::unchecked)
        : operations;
  }

  private boolean collect() {
    values.add(new Value(null));
    byText.put("", values.get(0));
    for (Operation each : operations) {
      if (!each.isReadOnly()) {
        Value value = new Value(each);
        values.add(value);
        if (each.is(APPEND) || byText.put(each.value(), value) != null) {
          return false;
        }
      }
    }
    for (Operation each : operations) {
      Value read = each.is(READ) ? byText.get(each.value()) : null;
      if (read != null) {
        read.include(each.start(), each.end());
      }
    }
    return true;
  }

  /** Returns false unless the compare-and-sets that have taken effect form chains. */
  private boolean link() {
    for (Value each : values) {
      Value value = each;
      while (each.firstEnd < Long.MAX_VALUE && value.isFromCas() && !value.isLinked) {
        Value previous = byText.get(value.write.expected());
        if (previous == null || previous.next != null) {
          return false;
        }
        previous.next = value;
        value.isLinked = true;
        value = previous;
      }
    }
    for (Value first : values) {
      for (Value it = first.isFromCas() ? null : first; it != null; it = it.next) {
        it.chain = first;
      }
    }
    return values.stream().noneMatch(it -> it.isLinked && it.chain == null);
  }

  private Optional<List<Operation>> conflict() {
    List<Value> chains = new ArrayList<>(values);
    chains.removeIf(Value::isFromCas);
    for (Value first : chains) {
      first.isOrdered = first.write == null || first.write.start() <= first.firstEnd;
      for (Value it = first.next; it != null; it = it.next) {
        first.isOrdered &= Math.max(first.lastStart, it.write.start()) <= it.firstEnd;
        first.include(it.lastStart, it.firstEnd);
      }
    }
    chains.sort(Comparator.comparingLong(it -> it.firstEnd));
    int oldest = 0; // the first chain that may still be read
    for (int i = 0; i < chains.size(); i++) {
      Value chain = chains.get(i);
      while (oldest < i && chains.get(oldest).lastStart <= chain.firstEnd) {
        oldest++;
      }
      if (oldest < i && chains.get(oldest).firstEnd < chain.lastStart) {
        return Optional.of(operationsOf(List.of(chains.get(oldest), chain)));
      } else if (!chain.isOrdered) {
        return Optional.of(operationsOf(List.of(chain)));
      }
    }
    return Optional.empty();
  }

  private List<Operation> operationsOf(List<Value> chains) {
    return operations.stream()
        .filter(
            each -> {
              Value value = each.outcome() == Outcome.MISMATCH ? null : byText.get(each.value());
              return value != null && value.chain != null && chains.contains(value.chain);
            })
        .toList();
  }

  /** Chains say nothing about a read of a value that nobody wrote, or about a mismatch. */
  private List<Operation> unchecked() {
    return operations.stream()
        .filter(it -> it.is(READ) && !byText.containsKey(it.value()))
        .findFirst()
        .map(List::of)
        .orElse(
            operations.stream().anyMatch(it -> it.outcome() == Outcome.MISMATCH)
                ? operations
                : List.of());
  }
}
