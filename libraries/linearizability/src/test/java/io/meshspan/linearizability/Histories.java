package io.meshspan.linearizability;

import io.meshspan.linearizability.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Histories for tests, and a reference checker. */
final class Histories {
  private Histories() {}

  /**
   * Parses lines such as {@code 10 20 c1 write x 5} and {@code 10 20 c1 cas x 4>5 mismatch}. Times
   * are milliseconds, and "-" is no value.
   */
  static List<Operation> parse(String... lines) {
    return Stream.of(lines)
        .map(line -> (line + " ok").split(" ", -1))
        .map(
            words -> {
              String[] values = words[5].replace("-", "").split(">", -1);
              boolean isOwn = !Register.TYPES.contains(words[3]);
              return new Operation(
                  words[4],
                  words[3],
                  isOwn,
                  values[isOwn ? 0 : values.length - 1],
                  !isOwn && values.length > 1 ? values[0] : "",
                  isOwn && values.length > 1 ? values[1] : "",
                  Outcome.valueOf(words[6].toUpperCase(Locale.ROOT)),
                  Long.parseLong(words[0]) * 1_000_000,
                  Long.parseLong(words[1]) * 1_000_000,
                  words[2],
                  "");
            })
        .toList();
  }

  /** Tries every order of one key's operations, straight from the definition. */
  static boolean isLinearizable(String state, List<Operation> left) {
    if (left.stream().allMatch(Histories::isOptional)) {
      return true;
    }
    for (int i = 0; i < left.size(); i++) {
      Operation next = left.get(i);
      boolean matches = state.equals(next.is("read") ? next.value() : next.expected());
      boolean isPossible =
          next.outcome() == Outcome.MISMATCH
              ? !matches
              : next.outcome() != Outcome.FAILED
                  && (matches || next.is("write") || next.is("append"));
      if (isPossible && left.stream().allMatch(it -> isOptional(it) || it.end() >= next.start())) {
        List<Operation> rest = new ArrayList<>(left);
        rest.remove(i);
        String after = next.is("append") ? state + next.value() : next.value();
        if (isLinearizable(next.outcome() == Outcome.MISMATCH ? state : after, rest)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isOptional(Operation operation) {
    return operation.outcome() == Outcome.UNKNOWN || operation.outcome() == Outcome.FAILED;
  }
}
