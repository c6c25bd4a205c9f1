package io.meshspan.linearizability;

import static io.meshspan.linearizability.Operation.APPEND;
import static io.meshspan.linearizability.Operation.CAS;
import static io.meshspan.linearizability.Operation.READ;

import io.meshspan.linearizability.Operation.Outcome;
import io.meshspan.linearizability.Verdict.Answer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Reduces an exhausted search to a few operations and a sentence. */
final class Explanation {
  private static final int MAX_TEXT = 60;
  private static final int MAX_OF_MODEL = 4;
  private static final int MAX_CITED = 8;

  private final Operation culprit;

  /** An order of the operations before the culprit, the last one first. */
  private final List<Operation> past;

  private final Object lastState;
  private final BinaryOperator<String> mask;

  Explanation(Search<?> search, BinaryOperator<String> mask) {
    this.mask = mask;
    culprit = search.culprit();
    past = search.past();
    lastState = search.lastState();
  }

  Verdict ofOwnModel() {
    return verdict(
        "%s, which the model rejects. After one order of the earlier calls, its state is %s."
            .formatted(action(), shortened(lastState.toString())),
        past.stream().filter(it -> !it.isReadOnly()).limit(MAX_OF_MODEL));
  }

  /** The culprit has seen a value that no operation has written. Takes failed ones too. */
  Verdict ofUnwrittenValue(List<Operation> all, boolean mayLackWrites) {
    for (Operation each : all) {
      if (each.outcome() == Outcome.FAILED
          && !each.is(READ)
          && each.value().equals(culprit.compared())) {
        return verdict(action() + ", although " + nameOf(each) + " had failed.", Stream.of(each));
      }
    }
    String sentence = action() + ", but no recorded operation wrote that value.";
    return mayLackWrites
        ? new Verdict(
            Answer.UNDECIDED,
            sentence + " Spans may be missing, or the key was not empty at first.",
            List.of(culprit))
        : verdict(sentence, Stream.empty());
  }

  /** Takes all operations of the key. */
  Verdict ofRegister(List<Operation> all) {
    List<Operation> sources =
        all.stream()
            .filter(it -> !it.isReadOnly() && it.value().equals(culprit.compared()))
            .sorted(Comparator.comparingLong(Operation::start))
            .toList();
    Optional<Operation> source =
        sources.stream().filter(it -> it.start() <= culprit.end()).reduce((a, b) -> b);
    if (source.isEmpty() && !sources.isEmpty() && !culprit.compared().isEmpty()) {
      Operation later = sources.get(0);
      return verdict(action() + ", before " + nameOf(later) + " began.", Stream.of(later));
    }
    boolean hasAppends = all.stream().anyMatch(it -> it.is(APPEND));
    Optional<Operation> missed = hasAppends ? missedAppend() : lastBefore();
    if (missed.isEmpty()) {
      return verdict(
          action() + ", which no order of the operations explains.",
          past.stream().filter(it -> !it.isReadOnly()).limit(MAX_OF_MODEL));
    }
    Operation seen = missed.get();
    Optional<Operation> write =
        past.stream().dropWhile(it -> !it.equals(seen)).filter(it -> !it.isReadOnly()).findFirst();
    Operation first = write.filter(this::precedesCulprit).orElse(seen);
    Verdict stale =
        verdict(
            "%s, %s after %s."
                .formatted(
                    action(),
                    gapAfter(first),
                    first.is(READ)
                        ? first.client() + " had read " + valueOf(first.value())
                        : nameOf(first) + " was acknowledged"),
            Stream.of(source, write, Optional.of(first)).flatMap(Optional::stream));
    return isProof(stale.operations()) ? stale : withConcurrent(stale.operations());
  }

  /** Adds the latest operations until the cited ones are not linearizable by themselves. */
  private Verdict withConcurrent(List<Operation> first) {
    List<Operation> cited = new ArrayList<>(first);
    for (int i = 0; i < past.size() && cited.size() < MAX_CITED && !isProof(cited); i++) {
      if (!cited.contains(past.get(i))) {
        cited.add(past.get(i));
      }
    }
    String others =
        cited.stream()
            .skip(first.size())
            .filter(it -> !it.isReadOnly() && !it.value().equals(culprit.compared()))
            .findFirst()
            .map(it -> "conflicts with " + nameOf(it))
            .orElse("no order of the operations explains");
    return verdict(action() + ", which " + others + ".", cited.stream());
  }

  private static boolean isProof(List<Operation> cited) {
    return new Register(cited)
            .search()
            .run(Long.MAX_VALUE, System.nanoTime() + 1_000_000_000, Long.MAX_VALUE)
        == Search.Result.EXHAUSTED;
  }

  private boolean precedesCulprit(Operation other) {
    return other.outcome() == Outcome.OK && other.end() < culprit.start();
  }

  private Optional<Operation> lastBefore() {
    return past.stream().filter(this::precedesCulprit).findFirst();
  }

  /** The last acknowledged change that the culprit's value lacks. */
  private Optional<Operation> missedAppend() {
    for (Operation each : past) {
      if (precedesCulprit(each) && !each.is(READ) && !culprit.compared().contains(each.value())) {
        return Optional.of(each);
      } else if (!each.isReadOnly() && !each.is(APPEND)) {
        break;
      }
    }
    return lastBefore().filter(it -> it.is(READ) && !culprit.compared().startsWith(it.value()));
  }

  private Verdict verdict(String sentence, Stream<Operation> others) {
    return new Verdict(
        Answer.NOT_LINEARIZABLE,
        sentence,
        Stream.concat(
                others
                    .filter(it -> !it.equals(culprit))
                    .distinct()
                    .sorted(Comparator.comparingLong(Operation::start)),
                Stream.of(culprit))
            .toList());
  }

  private String action() {
    String key = shortened(mask.apply("", culprit.key()));
    String server = culprit.server().isEmpty() ? "" : " from " + culprit.server();
    if (!culprit.isOwn() && culprit.is(READ)) {
      return culprit.value().isEmpty()
          ? "%s read %s%s and found nothing".formatted(culprit.client(), key, server)
          : "%s read %s = %s%s".formatted(culprit.client(), key, valueOf(culprit.value()), server);
    } else if (!culprit.isOwn() && culprit.is(CAS)) {
      return "%s's cas of %s expected %s and %s%s"
          .formatted(
              culprit.client(),
              key,
              valueOf(culprit.expected()),
              culprit.isReadOnly() ? "got a mismatch" : "succeeded",
              server.replace(" from ", " at "));
    }
    return "%s's %s(%s) on %s returned %s%s"
        .formatted(
            culprit.client(),
            shortened(culprit.type()),
            shortened(culprit.value()),
            key,
            valueOf(culprit.result()),
            server);
  }

  private String nameOf(Operation write) {
    return write.client()
        + (write.value().isEmpty()
            ? "'s delete"
            : "'s " + write.type() + (write.is(CAS) ? " to " : " of ") + valueOf(write.value()));
  }

  private String gapAfter(Operation earlier) {
    double millis = ((double) culprit.start() - (double) earlier.end()) / 1e6;
    return millis < 0.05
        ? "right"
        : millis < 1000
            ? String.format(Locale.ROOT, millis < 10 ? "%.1f ms" : "%.0f ms", millis)
            : String.format(Locale.ROOT, "%.1f s", millis / 1000);
  }

  private String valueOf(String recorded) {
    String value = mask.apply(culprit.key(), recorded);
    return recorded.isEmpty()
        ? "nothing"
        : value.matches("[\\w:-]+") ? shortened(value) : '"' + shortened(value) + '"';
  }

  /** Keeps more of the end, where appends differ. */
  static String shortened(String text) {
    return text.codePointCount(0, text.length()) > MAX_TEXT
        ? text.substring(0, text.offsetByCodePoints(0, MAX_TEXT / 3))
            + "…"
            + text.substring(text.offsetByCodePoints(text.length(), -2 * MAX_TEXT / 3))
        : text;
  }
}
