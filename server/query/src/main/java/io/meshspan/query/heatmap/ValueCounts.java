package io.meshspan.query.heatmap;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.heatmap.Differences.Difference;
import io.meshspan.query.heatmap.Differences.FieldValue;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.SamplingThreshold;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Counts the selected traces that have each value, then the other traces, and ranks the values. A
 * trace has the values of all its matching spans, and counts by the inverse of its sampling
 * probability. Not thread-safe.
 */
final class ValueCounts {
  /** What fewer traces share is an ID, or chance. */
  private static final int MIN_TRACES = 3;

  /** A smaller difference of the shares explains little of a selection. */
  private static final double MIN_DIFFERENCE = 0.1;

  /** For 99% confidence: hundreds of values are tested, and 95% would let noise through. */
  private static final double Z = 2.576;

  private static final int MAX_DIFFERENCES = 20;
  private static final int MAX_EQUIVALENTS = 10;

  /** These two bound the memory. A common value is among the first to be seen. */
  private static final int MAX_VALUES = 50_000;

  private static final int MAX_VALUE_LENGTH = 300;

  /** The agent measures only slow spans, so these would set every slow selection apart. */
  private static final String MEASUREMENTS = "runtime.span.";

  /** Fields that say how a span ended. They set all failures apart, and would hide the cause. */
  private static final Pattern SYMPTOMS =
      Pattern.compile(
          "(.*\\.)?(status(_\\w+)?|outcome|error|exception)|span\\.(error|exception)\\..*");

  /** Of equivalent values, the one with the earliest of these prefixes is shown. */
  private static final List<String> PREFERRED =
      List.of("resource.service.name", "name", "status", "span.", "resource.service.", "resource.");

  private final Map<FieldValue, Count> counts = new HashMap<>();
  private final OperationNames operations;
  private final SplittableRandom traceMarks = new SplittableRandom(0);
  private final Total selected = new Total();
  private final Total other = new Total();

  /** The weights of the traces of one side. */
  private static final class Total {
    double sum;
    double sumOfSquares;

    /** Adds a trace, and returns its weight. */
    double add(List<Span> spans) {
      String traceState = spans.isEmpty() ? "" : spans.get(0).traceState();
      double weight = SamplingThreshold.adjustedCount(SamplingThreshold.of(traceState));
      sum += weight;
      sumOfSquares += weight * weight;
      return weight;
    }

    /** A limit of the Wilson score interval of a share: the lower one for a negative {@code z}. */
    double bound(double share, double z) {
      double size = sum * sum / sumOfSquares; // Kish's effective sample size
      double spread = z * Math.sqrt(share * (1 - share) / size + z * z / (4 * size * size));
      return (share + z * z / (2 * size) + spread) / (1 + z * z / size);
    }
  }

  private static final class Count {
    int selectedTraces;
    double selectedWeight;
    double otherWeight;

    /** The sum of a random number for each trace. Equal for values that the same traces have. */
    long fingerprint;
  }

  private record Ranked(FieldValue value, Count count, double score, boolean isSymptom) {}

  ValueCounts(OperationNames operations) {
    this.operations = operations;
  }

  /** Adds the selected spans of one trace. */
  void addSelected(List<Span> spans) {
    double weight = selected.add(spans);
    long mark = traceMarks.nextLong();
    for (FieldValue value : valuesOf(spans)) {
      Count count =
          counts.size() < MAX_VALUES
              ? counts.computeIfAbsent(value, any -> new Count())
              : counts.get(value);
      if (count != null) {
        count.selectedTraces++;
        count.selectedWeight += weight;
        count.fingerprint += mark;
      }
    }
  }

  /** Adds the spans of one trace outside of the selection, after all selected ones. */
  void addOther(List<Span> spans) {
    double weight = other.add(spans);
    long mark = traceMarks.nextLong();
    for (FieldValue value : valuesOf(spans)) {
      Count count = counts.get(value);
      if (count != null) {
        count.otherWeight += weight;
        count.fingerprint += mark;
      }
    }
  }

  private Set<FieldValue> valuesOf(List<Span> spans) {
    Set<FieldValue> values = new HashSet<>();
    for (Span span : spans) {
      values.add(new FieldValue("name", operations.of(span)));
      if (span.failed()) {
        values.add(new FieldValue("status", "error"));
      }
      add("span.", span.attributes(), values);
      add("resource.", span.resource().attributes(), values);
    }
    return values;
  }

  private static void add(String scope, List<Attribute> attributes, Set<FieldValue> to) {
    for (Attribute attribute : attributes) {
      // A filter compares the elements of a list.
      for (AttributeValue value :
          attribute.value() instanceof AttributeValue.ArrayValue list
              ? list.values()
              : List.of(attribute.value())) {
        String text = value.text();
        if (!text.isEmpty()
            && text.length() <= MAX_VALUE_LENGTH
            && !attribute.key().startsWith(MEASUREMENTS)) {
          to.add(new FieldValue(scope + attribute.key(), text));
        }
      }
    }
  }

  /** Ranks values by the gap between the confidence intervals of their two shares. */
  List<Difference> differences() {
    if (other.sum == 0) {
      return List.of();
    }
    List<Ranked> ranking = new ArrayList<>();
    counts.forEach(
        (value, count) -> {
          double inside = count.selectedWeight / selected.sum;
          double outside = count.otherWeight / other.sum;
          double gap = selected.bound(inside, -Z) - other.bound(outside, Z);
          if (count.selectedTraces >= MIN_TRACES && inside - outside >= MIN_DIFFERENCE && gap > 0) {
            ranking.add(new Ranked(value, count, gap, SYMPTOMS.matcher(value.field()).matches()));
          }
        });
    ranking.sort(
        Comparator.comparing(Ranked::isSymptom)
            .thenComparingDouble(each -> -each.score())
            .thenComparingInt(each -> preference(each.value().field()))
            .thenComparing(each -> each.value().field())
            .thenComparing(each -> each.value().value()));
    Map<Long, List<Ranked>> equivalent = new LinkedHashMap<>();
    for (Ranked each : ranking) {
      long group = each.count().fingerprint + (each.isSymptom() ? 1 : 0);
      equivalent.computeIfAbsent(group, any -> new ArrayList<>()).add(each);
    }
    return equivalent.values().stream().limit(MAX_DIFFERENCES).map(this::differenceOf).toList();
  }

  private Difference differenceOf(List<Ranked> same) {
    Ranked first = same.get(0);
    return new Difference(
        first.value().field(),
        first.value().value(),
        first.count().selectedWeight / selected.sum,
        first.count().otherWeight / other.sum,
        same.stream().skip(1).limit(MAX_EQUIVALENTS).map(Ranked::value).toList());
  }

  private static int preference(String field) {
    int rank = 0;
    while (!field.startsWith(PREFERRED.get(rank))) {
      rank++;
    }
    return rank;
  }
}
