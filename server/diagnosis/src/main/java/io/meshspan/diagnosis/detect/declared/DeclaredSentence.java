package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.conventions.rule.Placeholder;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.store.model.AttributeValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fills in a declared sentence. The manual's page on rules lists the placeholders.
 *
 * @param latest gives the attributes
 * @param given the other placeholders, such as {@code subject}
 */
record DeclaredSentence(FindingKind kind, SpanReport latest, Map<String, Object> given) {
  private static final Pattern PARENTHESES = Pattern.compile(" \\(([^()]+)\\)");
  private static final Pattern WHOLE = Pattern.compile("^(-?\\d+)\\.0$");
  private static final int MAX_LISTED = 3;

  Statement statement() {
    String template =
        PARENTHESES
            .matcher(latest.evidence().sentence())
            .replaceAll(each -> Matcher.quoteReplacement(knownParts(each.group(1))));
    return new Statement(template, key -> value(Placeholder.of(key)).orElse("?"));
  }

  /** Within parentheses, a part that lacks a value is left out. */
  private String knownParts(String parts) {
    String known =
        Stream.of(parts.split(", ", -1))
            .filter(part -> Placeholder.allIn(part).allMatch(each -> value(each).isPresent()))
            .collect(Collectors.joining(", "));
    return known.isEmpty() ? "" : " (" + known + ")";
  }

  private Optional<Object> value(Placeholder placeholder) {
    String name = placeholder.name();
    Object value = name.equals("node") ? latest.node() : given.get(name);
    if (value == null) {
      return format(placeholder, latest.get(name));
    }
    return value instanceof AttributeValue it ? format(placeholder, it) : Optional.of(value);
  }

  private Optional<Object> format(Placeholder placeholder, AttributeValue value) {
    double whole = Attributes.number(latest.get(placeholder.whole()));
    double number = Attributes.number(value);
    String text =
        value instanceof AttributeValue.ArrayValue list
            ? listed(list.values(), whole)
            : SpanReport.text(value);
    if (text.isEmpty()) {
      return placeholder.fallback().isEmpty()
          ? Optional.empty()
          : Optional.of(placeholder.fallback());
    }
    if (!placeholder.whole().isEmpty() && !Double.isNaN(number)) {
      return Optional.of(Texts.percent(whole > number ? number / whole : 1));
    }
    return Optional.of(
        switch (Double.isNaN(number) ? "" : placeholder.format()) {
          case "number" -> (long) number;
          case "MiB" -> (long) number >> 20;
          case "time" -> Duration.ofNanos((long) (number * SECOND));
          default ->
              kind.words()
                  .path(placeholder.name())
                  .path(text)
                  .asText(WHOLE.matcher(text).replaceFirst("$1"));
        });
  }

  private static String listed(List<AttributeValue> values, double count) {
    List<String> shown = values.stream().limit(MAX_LISTED).map(SpanReport::text).toList();
    boolean isCut = !shown.isEmpty() && (values.size() > shown.size() || count > shown.size());
    return String.join(", ", shown) + (isCut ? ", …" : "");
  }
}
