package io.meshspan.query.changes;

import io.meshspan.log.text.Secrets;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.changes.Examples.Example;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the attributes that set the examples of a shift apart from those of its baseline. */
final class Contrast {
  /** These say that a span failed or was slow, or differ for each span. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "(thread|exception|error|code|otel)\\..*|runtime\\.span\\.cpu_time|mesh\\.node\\.id|.*(status_code|\\.port"
              + "|\\.index|\\.offset(\\..*)?|\\.height|\\.nonce|\\.number|\\.round|\\.generation|\\.term)");

  /** A value that half of the usual spans have is on this many with a probability of 1 in 64. */
  private static final int MIN_EXAMPLES = 6;

  /** The medians of a number must differ by this factor. */
  private static final int FACTOR = 4;

  /** Only slow spans say what they allocate. Less than this burdens no collector. */
  private static final double MIN_ALLOCATED = 10e6;

  private static final Pattern URL = Pattern.compile("url\\.(full|path)|http\\.(url|target)");

  /** A report goes into alerts and prompts, so it names these attributes without their values. */
  private static final Pattern PERSONAL =
      Pattern.compile(
          "(?i).*(user(?!_agent)|session|client\\.(address|ip)|client_ip|peer\\.(addr|ip)|source\\.address|auth|cookie|header|parameter|url\\.query|mail|phone|token|secret|password|key).*");

  private static final String CHILDREN = "child spans";
  private static final int MAX_DIFFERENCES = 3;

  private Contrast() {}

  /** For example {@code tenant.id=acme, child spans=40 (before: 2)}; "" if nothing differs. */
  static String of(Examples.Choice choice, List<Declarations.Key> declared) {
    List<Example> shifted = choice.shifted;
    List<Example> usual = choice.usual;
    if (shifted.isEmpty() || usual.size() < MIN_EXAMPLES) {
      return "";
    }
    Map<String, List<AttributeValue>> before = valuesOf(usual);
    List<String> differences = new ArrayList<>();
    valuesOf(shifted)
        .forEach(
            (key, values) -> {
              if (key.equals(AttributeNames.RUNTIME_SPAN_ALLOCATED)) {
                if (median(values) >= MIN_ALLOCATED) {
                  differences.add(Amounts.bytes(median(values)) + " allocated");
                }
              } else if (4 * values.size() >= 3 * shifted.size()
                  && !(key.equals(CHILDREN) && median(values) <= FACTOR)) {
                difference(values, before.getOrDefault(key, List.of()), usual.size())
                    .map(it -> PERSONAL.matcher(key).matches() ? "…" : it)
                    .ifPresent(it -> differences.add(labelOf(key, declared) + it));
              }
            });
    return Words.list(differences, MAX_DIFFERENCES, ", ");
  }

  private static String labelOf(String key, List<Declarations.Key> declared) {
    return declared.stream()
        .filter(it -> it.name().equals(key))
        .findFirst()
        .map(it -> it.label() + " ")
        .orElse(CodeNames.line(key, 60) + "=");
  }

  private static Map<String, List<AttributeValue>> valuesOf(List<Example> examples) {
    Map<String, List<AttributeValue>> values = new TreeMap<>();
    for (Example example : examples) {
      Stream.concat(
              Stream.of(Attribute.of(CHILDREN, example.children())),
              example.span().attributes().stream())
          .filter(
              each ->
                  StatusCodes.outcomeOf(each.key(), each.value()) == SpanOutcome.SUCCESS
                      && !IGNORED.matcher(each.key()).matches())
          .forEach(
              each ->
                  values
                      .computeIfAbsent(each.key(), any -> new ArrayList<>())
                      .add(comparable(each)));
    }
    return values;
  }

  /** A URL without its server, query and IDs; a statement without its literals. */
  private static AttributeValue comparable(Attribute attribute) {
    boolean isUrl = URL.matcher(attribute.key()).matches();
    if (!isUrl && !Secrets.isStatement(attribute.key())) {
      return attribute.value();
    }
    String text = attribute.value().text();
    return new AttributeValue.StringValue(
        isUrl
            ? Words.masked(text.replaceAll("^\\w+://[^/]*|\\?.*", ""))
            : Secrets.withoutLiterals(text));
  }

  private static Optional<String> difference(
      List<AttributeValue> values, List<AttributeValue> before, int usualSpans) {
    double median = median(values);
    double usual = median(before);
    if (median > FACTOR * Math.max(1, usual)
        && before.stream().allMatch(it -> median(List.of(it)) < median)) {
      return Optional.of(Amounts.number(median) + " (before: " + Amounts.number(usual) + ")");
    }
    AttributeValue value = values.get(values.size() / 2);
    int usualCount = Collections.frequency(before, value);
    if (8 * Collections.frequency(values, value) < 7 * values.size()) {
      return Optional.empty();
    } else if (usualCount == 0 && before.size() == usualSpans && Set.copyOf(before).size() == 1) {
      return Optional.of(Words.value(value) + " (before: " + Words.value(before.get(0)) + ")");
    }
    return Optional.of(Words.value(value))
        .filter(any -> values.size() >= MIN_EXAMPLES && 2 * usualCount <= usualSpans);
  }

  /** NaN unless the values are numbers. */
  private static double median(List<AttributeValue> values) {
    double[] numbers =
        values.stream()
            .mapToDouble(SpanFields::decimalOf)
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return numbers.length == 0 ? Double.NaN : numbers[numbers.length / 2];
  }
}
