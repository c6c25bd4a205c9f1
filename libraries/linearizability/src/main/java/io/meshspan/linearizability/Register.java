package io.meshspan.linearizability;

import static io.meshspan.linearizability.Operation.APPEND;
import static io.meshspan.linearizability.Operation.CAS;
import static io.meshspan.linearizability.Operation.READ;
import static io.meshspan.linearizability.Operation.WRITE;

import io.meshspan.linearizability.Operation.Outcome;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The model of one key's register, with compare-and-set and append. All values that no operation
 * can see are one state, so that the search does not try each order of concurrent appends.
 */
final class Register implements Model<String> {
  static final Set<String> TYPES = Set.of(READ, WRITE, CAS, APPEND);

  private final List<Operation> operations;
  private final Set<String> compared;
  private final boolean hasMismatch;

  /** Longer than any value that is compared. */
  private final String unseen;

  Register(List<Operation> operations) {
    this.operations = operations;
    hasMismatch = operations.stream().anyMatch(it -> it.outcome() == Outcome.MISMATCH);
    compared =
        operations.stream().anyMatch(it -> it.is(APPEND)) ? new TreeSet<>() : new HashSet<>();
    operations.stream()
        .filter(it -> it.is(READ) || it.is(CAS))
        .forEach(it -> compared.add(it.compared()));
    unseen = "?".repeat(1 + compared.stream().mapToInt(String::length).max().orElse(0));
  }

  @Override
  public Optional<String> apply(String state, Operation operation) {
    if (operation.is(WRITE)) {
      return Optional.of(stateOf(operation.value()));
    } else if (operation.is(APPEND)) {
      return Optional.of(state.equals(unseen) ? unseen : stateOf(state + operation.value()));
    } else if (state.equals(operation.compared()) == (operation.outcome() == Outcome.MISMATCH)) {
      return Optional.empty();
    }
    return Optional.of(operation.isReadOnly() ? state : stateOf(operation.value()));
  }

  private String stateOf(String value) {
    if (compared instanceof NavigableSet<String> sorted) {
      String next = sorted.ceiling(value);
      return next != null && next.startsWith(value) ? value : unseen;
    }
    return compared.contains(value) ? value : unseen;
  }

  /** Leaves out the unknown writes that can explain nothing. */
  Search<String> search() {
    return new Search<>(
        operations.stream()
            .filter(
                it ->
                    it.outcome() != Outcome.UNKNOWN || hasMismatch || !effectOf(it).equals(unseen))
            .toList(),
        "",
        this,
        it -> List.of(it.type(), it.expected(), effectOf(it)));
  }

  private String effectOf(Operation operation) {
    return operation.is(APPEND) ? operation.value() : stateOf(operation.value());
  }

  /** Whether the operations can have produced this value, in any order. */
  boolean isWritten(String value) {
    BitSet prefixes = new BitSet();
    prefixes.set(0);
    operations.stream()
        .filter(it -> !it.isReadOnly() && value.startsWith(it.value()))
        .forEach(it -> prefixes.set(it.value().length()));
    Set<String> appended =
        operations.stream()
            .filter(it -> it.is(APPEND))
            .map(Operation::value)
            .collect(Collectors.toSet());
    for (int length = 0; length >= 0; length = prefixes.nextSetBit(length + 1)) {
      for (String each : appended) {
        if (value.startsWith(each, length)) {
          prefixes.set(length + each.length());
        }
      }
    }
    return prefixes.get(value.length());
  }
}
