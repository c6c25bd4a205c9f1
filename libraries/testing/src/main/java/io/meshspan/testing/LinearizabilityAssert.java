package io.meshspan.testing;

import static io.meshspan.testing.OrderedSpans.text;

import io.meshspan.diagram.Violation;
import io.meshspan.linearizability.Linearizability;
import io.meshspan.linearizability.Model;
import io.meshspan.linearizability.SpanHistory;
import io.meshspan.linearizability.Verdict;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The assertions on a whole history of client calls. */
abstract sealed class LinearizabilityAssert permits HistoryAssert {
  /** OpenTelemetry's trace state, with a sampling threshold above zero. */
  private static final Pattern SAMPLED = Pattern.compile("(^|;)th:0*[1-9a-f]");

  abstract SpansAssert spans();

  /**
   * Asserts that each key behaves like a register that is empty at first. It also fails if that
   * cannot be decided, for example within 30 s.
   */
  public void isLinearizable() {
    isLinearizable(Linearizability.ofRegisters());
  }

  /** Asserts that each key behaves like this sequential model. */
  public <S> void isLinearizable(S initial, Model<S> model) {
    isLinearizable(Linearizability.of(initial, model));
  }

  /** Uses this checker, such as one with another time limit. */
  public void isLinearizable(Linearizability checker) {
    Recorded recorded = spans().recorded();
    boolean isComplete = recorded.operations().isPresent();
    recorded.withOpenOperations().await(all -> violationIn(all, checker, isComplete));
  }

  private static Optional<Failure> violationIn(
      List<SpanData> spans, Linearizability checker, boolean isComplete) {
    SpanHistory<SpanData> history = new SpanHistory<>();
    for (SpanData span : spans) {
      if (span.getName().equals(SpanHistory.SPAN)) {
        String state = span.getSpanContext().getTraceState().get("ot");
        boolean isSampled = state != null && SAMPLED.matcher(state).find();
        history.add(
            name -> text(span, name),
            span.getStartEpochNanos(),
            span.getEndEpochNanos(),
            new SpanHistory.Origin<>(span, OrderedSpans.nodeOf(span), "", "", isSampled));
      }
    }
    Verdict verdict = history.check(checker, isComplete, (key, text) -> text);
    if (verdict.answer() == Verdict.Answer.LINEARIZABLE) {
      return Optional.empty();
    }
    List<SpanData> shown = verdict.operations().stream().map(history::spanOf).toList();
    return Optional.of(
        new Failure(
            verdict + Report.list(shown, SpanText::withOrigin).substring(1),
            Optional.of(
                    Violation.ofCalls(
                        shown.stream()
                            .map(it -> FailureFiles.idOf(it.getSpanContext()))
                            .collect(Collectors.toSet())))
                .filter(any -> !shown.isEmpty())));
  }
}
