package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Messages of failed assertions: the expected and the actual spans. */
final class Report {
  private static final int MAX_SPANS = 20;

  private Report() {}

  static String missing(List<SpanData> all, String name, List<Condition> conditions) {
    List<SpanData> named = all.stream().filter(span -> span.getName().equals(name)).toList();
    if (named.isEmpty()) {
      return "No " + name + " has ended. " + others(all);
    }
    return "No "
        + name
        + " has"
        + conditions.stream().map(each -> "\n  " + each.text()).collect(Collectors.joining())
        + "\nFound "
        + named.size()
        + list(named, span -> SpanText.of(span) + unmet(span, conditions));
  }

  /** The conditions that a span does not meet. */
  private static String unmet(SpanData span, List<Condition> conditions) {
    return conditions.stream()
        .filter(each -> !each.holds(span))
        .map(Condition::text)
        .collect(Collectors.joining(", ", "\n    without ", ""));
  }

  static String nothingToCompare(List<SpanData> all, List<Invariant> invariants) {
    return skipped(invariants) + " No invariant was checked. " + others(all);
  }

  static String skipped(List<Invariant> invariants) {
    return invariants.stream()
        .map(Invariant::input)
        .collect(Collectors.joining(", ", "Not checked: ", "."));
  }

  static String wrongCount(List<SpanData> found, String name, int expected) {
    return String.format("Expected %d %s like this, found %d", expected, name, found.size())
        + list(found, SpanText::of);
  }

  static String unexpected(List<SpanData> found, String name) {
    return "Expected no " + name + ", found " + found.size() + list(found, SpanText::of);
  }

  static <T> String list(List<T> spans, Function<T, String> text) {
    String lines =
        spans.stream()
            .limit(MAX_SPANS)
            .map(span -> "\n  " + text.apply(span))
            .collect(Collectors.joining());
    return ":"
        + lines
        + (spans.size() > MAX_SPANS ? "\n  and " + (spans.size() - MAX_SPANS) + " more" : "");
  }

  private static String others(List<SpanData> spans) {
    if (spans.isEmpty()) {
      return "No other span has ended.";
    }
    Map<String, Long> counts =
        spans.stream()
            .collect(Collectors.groupingBy(SpanData::getName, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(each -> each.getKey() + (each.getValue() > 1 ? " (" + each.getValue() + ")" : ""))
        .collect(Collectors.joining(", ", "Ended spans: ", "."));
  }
}
