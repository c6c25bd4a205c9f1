package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.analysis.SelfTime;
import io.meshspan.query.changes.Examples.Example;
import io.meshspan.query.runtime.RuntimeScan;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a shift's spans fail or are slow, and an example. Equal keys are the same reason. */
record ShiftReason(String key, String error, String text, Optional<Example> example, String stack) {
  /** An activity explains a slow operation if it takes this share of the time. */
  private static final double MIN_ACTIVITY_SHARE = 0.2;

  static ShiftReason of(Shift shift, List<Example> examples, Declarations declarations) {
    ShiftReason none = new ShiftReason("", "", "", Optional.empty(), "");
    if (examples.isEmpty()) {
      return none;
    }
    return switch (shift.type) {
      case FAILING ->
          ChangeScan.mostCommon(
              examples.stream().map(it -> errorOf(it, declarations)).toList(), ShiftReason::key);
      case SLOWER, DIFFERS, NEW -> activityOf(examples).orElse(none);
      default -> none;
    };
  }

  private static ShiftReason errorOf(Example example, Declarations declarations) {
    Span span = example.span();
    SpanFields fields = SpanFields.of(span);
    Optional<SpanFields> thrown =
        span.events().stream()
            .filter(each -> each.name().equals(LogSpans.EXCEPTION_EVENT))
            .map(each -> SpanFields.of(each.attributes()))
            .filter(each -> each.text(LogSpans.SEVERITY).isEmpty()) // see Change.logText
            .reduce((first, last) -> last);
    String exception = thrown.map(Words::exception).orElse("");
    String message = CodeNames.line(span.status().message(), 160);
    int status = StatusCodes.http(fields);
    String code = StatusCodes.rpc(fields);
    String error =
        Stream.of(
                status > 0 ? "HTTP " + status : "",
                code.isEmpty() ? "" : "RPC status " + code,
                exception.isEmpty() && status == 0 && code.isEmpty()
                    ? CodeNames.ofClass(fields.text(StatusCodes.ERROR_TYPE)).replace("_OTHER", "")
                    : "",
                exception.isEmpty() ? message : exception)
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining(", "));
    String details = declarations.describe(span.name(), List.of(fields));
    return new ShiftReason(
        Words.masked(error),
        error,
        (span.durationNanos() >= Window.SECOND / 2
                ? ", after " + Words.duration(span.durationNanos())
                : "")
            + (details.isEmpty() ? "" : " (" + details + ")"),
        Optional.of(example),
        thrown.map(it -> RuntimeScan.stack(it, AttributeNames.EXCEPTION_STACKTRACE)).orElse(""));
  }

  private static Optional<ShiftReason> activityOf(List<Example> examples) {
    Map<String, Double> shares = new TreeMap<>(Comparator.reverseOrder());
    Map<String, ShiftReason> reasons = new HashMap<>();
    double selfShare = 0;
    for (Example example : examples) {
      double whole = (double) Math.max(1, example.span().durationNanos()) * examples.size();
      selfShare += (double) example.self().selfNanos() / whole;
      for (SelfTime.Part part : example.self().parts()) {
        shares.merge(part.label(), (double) part.durationNanos() / whole, Double::sum);
        String text =
            part.samples().stream()
                .findFirst()
                .map(it -> Words.activity(it.activity()))
                .orElse(part.label());
        reasons.merge(
            part.label(),
            new ShiftReason(part.label(), "", text, Optional.of(example), part.stack().orElse("")),
            BinaryOperator.maxBy(Comparator.comparingInt(it -> it.text().length())));
      }
    }
    String top = shares.keySet().stream().max(Comparator.comparing(shares::get)).orElse("");
    if (shares.getOrDefault(top, 0.0) >= MIN_ACTIVITY_SHARE) {
      ShiftReason it = reasons.get(top);
      String share = ", " + Amounts.percent(Math.min(1, shares.get(top))) + " of the time ";
      return Optional.of(new ShiftReason(top, "", share + it.text(), it.example(), it.stack()));
    }
    String self = ", " + Amounts.percent(selfShare) + " self time";
    return Optional.of(new ShiftReason("", "", self, Optional.empty(), ""))
        .filter(any -> examples.stream().anyMatch(it -> it.children() > 0));
  }
}
