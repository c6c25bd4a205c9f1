package io.meshspan.linearizability;

import static java.util.Collections.disjoint;

import io.meshspan.linearizability.Operation.Outcome;
import io.meshspan.linearizability.Verdict.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads {@code history.operation} spans, for Meshspan's assertions and {@code meshspan lint}. Its
 * verdict is undecided if sampling, redaction or a clock may have changed the history. Not public
 * API, and not thread-safe.
 *
 * @param <T> what identifies a span
 */
public final class SpanHistory<T> {
  /** The name of the spans. */
  public static final String SPAN = "history.operation";

  /** The typed API cuts a text to one of these lengths. */
  private static final Set<Integer> TRUNCATED = Set.of(4095, 4096);

  private static final String HASH = "hmac:";
  private static final String MISSING =
      "a span has no %s. Set it, and check that redaction keeps it.";

  private final List<Operation> operations = new ArrayList<>();
  private final IdentityHashMap<Operation, Origin<T>> origins = new IdentityHashMap<>();
  private boolean hasWriteWithOutcome;
  private Optional<Verdict> flaw = Optional.empty();

  /**
   * Where an operation was recorded.
   *
   * @param process differs between processes, which may hash values with different keys
   * @param clock differs between clocks that may disagree; "" if that is unknown
   */
  public record Origin<T>(T span, String client, Object process, String clock, boolean isSampled) {}

  /** Takes a span's attributes as texts; "" for an absent one. Each span is added once. */
  public void add(UnaryOperator<String> attributes, long start, long end, Origin<T> origin) {
    String type = attributes.apply("history.type");
    String outcome = attributes.apply("history.outcome");
    Optional<Outcome> known =
        Stream.of(Outcome.values())
            .filter(it -> it.name().toLowerCase(Locale.ROOT).equals(outcome))
            .findAny();
    Operation operation =
        new Operation(
            attributes.apply("history.key"),
            type.equals("other") ? attributes.apply("history.name") : type,
            type.equals("other"),
            attributes.apply("history.value"),
            attributes.apply("history.expected"),
            attributes.apply("history.result"),
            known.orElse(Outcome.UNKNOWN),
            start,
            end,
            origin.client().isEmpty() ? "a client" : origin.client(),
            attributes.apply("history.server.id"));
    operations.add(operation);
    origins.put(operation, origin);
    hasWriteWithOutcome |= known.isPresent() && !type.equals(Operation.READ);
    String reason = "";
    if (origin.isSampled()) {
      reason = "the history is sampled, so operations are missing. Record all traces.";
    } else if (operation.key().isEmpty()) {
      reason = MISSING.formatted("history.key");
    } else if (operation.type().isEmpty()) {
      reason = MISSING.formatted(type.isEmpty() ? "history.type" : "history.name");
    } else if ((known.isEmpty() && !outcome.isEmpty())
        || (!operation.isOwn() && !Register.TYPES.contains(type))) {
      reason = "a span has an unknown history.type or history.outcome. Check their spelling.";
    } else if (textsOf(operation).anyMatch(it -> TRUNCATED.contains(it.length()))) {
      reason =
          "a value has 4,096 characters, where longer ones are cut. Record its hash, or use more keys.";
    }
    if (flaw.isEmpty() && !reason.isEmpty()) {
      flaw = Optional.of(new Verdict(Answer.UNDECIDED, reason, List.of(operation)));
    }
  }

  /** The span that an operation of a verdict came from. */
  public T spanOf(Operation operation) {
    return origins.get(operation).span();
  }

  /**
   * Checks the spans so far.
   *
   * @param isComplete whether it is certain that no span is missing
   * @param mask takes a key or "", and a text; returns what the verdict may show of that text
   */
  public Verdict check(Linearizability checker, boolean isComplete, BinaryOperator<String> mask) {
    Optional<Verdict> refusal = flaw.or(() -> gap().or(this::hashes).map(Verdict::undecided));
    Verdict verdict = refusal.orElseGet(() -> checker.forSpans(isComplete, mask).check(operations));
    if (verdict.answer() != Answer.NOT_LINEARIZABLE) {
      return verdict;
    }
    String key = verdict.operations().get(0).key();
    List<Origin<T>> all =
        operations.stream().filter(it -> it.key().equals(key)).map(origins::get).toList();
    if (all.stream().map(Origin::clock).distinct().count() > 1) {
      String reason = verdict.reason() + " That is a violation if the clocks of the hosts agree.";
      return new Verdict(Answer.UNDECIDED, reason, verdict.operations());
    }
    boolean isAssumed =
        all.get(0).clock().isEmpty() && all.stream().map(Origin::process).distinct().count() > 1;
    String reason =
        verdict.reason() + (isAssumed ? " This assumes that the clients have one clock." : "");
    return new Verdict(verdict.answer(), reason, verdict.operations());
  }

  /** Why a pass would prove nothing. */
  private Optional<String> gap() {
    if (operations.isEmpty()) {
      return Optional.of("no " + SPAN + " has ended.");
    } else if (operations.stream()
        .noneMatch(
            it ->
                (it.outcome() == Outcome.OK || it.outcome() == Outcome.MISMATCH)
                    && (it.isOwn() || it.isReadOnly() || it.is(Operation.CAS)))) {
      return Optional.of("no read or cas has succeeded, so there is no value to check.");
    } else if (operations.stream().allMatch(it -> it.value().isEmpty() && !it.isOwn())) {
      return Optional.of(
          "no span has a history.value: nothing was written, or redaction drops it.");
    }
    return operations.stream()
        .filter(it -> !hasWriteWithOutcome && !it.isReadOnly())
        .skip(2) // a few calls may all have ended with an exception
        .findFirst()
        .map(any -> "no write has a history.outcome. Set it when the call returns.");
  }

  /** Why hashes cannot be compared. One equal hash shows that two processes have the same key. */
  private Optional<String> hashes() {
    Map<Object, Set<String>> byProcess = new HashMap<>();
    for (Operation each : operations) {
      if (!each.isOwn() && each.is(Operation.APPEND) && each.value().startsWith(HASH)) {
        return Optional.of("the values of appends are hashed, so they cannot be joined.");
      }
      for (String hash : textsOf(each).filter(it -> it.startsWith(HASH)).toList()) {
        byProcess.computeIfAbsent(origins.get(each).process(), any -> new HashSet<>()).add(hash);
      }
    }
    List<Set<String>> others = new ArrayList<>(byProcess.values());
    Set<String> comparable = others.isEmpty() ? Set.of() : others.remove(0);
    for (int left = -1; left != others.size(); ) {
      left = others.size();
      others.stream().filter(it -> !disjoint(comparable, it)).forEach(comparable::addAll);
      others.removeIf(comparable::containsAll);
    }
    return others.isEmpty()
            && !isMixed(it -> Stream.of(it.key()))
            && !isMixed(it -> Stream.of(it.value(), it.expected(), it.result()))
        ? Optional.empty()
        : Optional.of(
            "the hashes of keys or values cannot be compared. Give all clients the same redaction"
                + " settings, with one MESHSPAN_REDACTION_KEY.");
  }

  /** Whether only some of these texts are hashed. */
  private boolean isMixed(Function<Operation, Stream<String>> texts) {
    return operations.stream()
            .flatMap(texts)
            .filter(it -> !it.isEmpty())
            .map(it -> it.startsWith(HASH))
            .distinct()
            .count()
        > 1;
  }

  private static Stream<String> textsOf(Operation it) {
    return Stream.of(it.key(), it.value(), it.expected(), it.result());
  }
}
