package io.meshspan.query.series;

import io.meshspan.query.series.Series.Exemplar;
import io.meshspan.store.model.Attribute;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies an operator to the series of both sides with the same labels. */
final class SeriesMatcher {
  private static final String NAME = "__name__";
  private static final List<Attribute> NONE = List.of();

  private final Arithmetic arithmetic;
  private final Map<List<Attribute>, PendingSeries> left;
  private final Map<List<Attribute>, PendingSeries> right;

  SeriesMatcher(Arithmetic arithmetic, List<PendingSeries> left, List<PendingSeries> right) {
    this.arithmetic = arithmetic;
    this.left = byLabels(left);
    this.right = byLabels(right);
  }

  private static Map<List<Attribute>, PendingSeries> byLabels(List<PendingSeries> lines) {
    Map<List<Attribute>, PendingSeries> byLabels = new LinkedHashMap<>();
    lines.forEach(line -> byLabels.put(withoutName(line.labels()), line));
    return byLabels;
  }

  private static List<Attribute> withoutName(List<Attribute> labels) {
    return labels.stream().filter(each -> !each.key().equals(NAME)).toList();
  }

  List<PendingSeries> combine() {
    // If a side has one series without labels, it matches all of the other.
    Map<List<Attribute>, PendingSeries> many = right.containsKey(NONE) ? left : right;
    List<PendingSeries> combined = new ArrayList<>();
    for (List<Attribute> labels : many.keySet()) {
      Optional<PendingSeries> first = match(left, labels);
      Optional<PendingSeries> second = match(right, labels);
      if (first.isPresent() && second.isPresent()) {
        combined.add(combine(first.get(), second.get(), exemplars(labels)));
      }
    }
    return combined;
  }

  private static Optional<PendingSeries> match(
      Map<List<Attribute>, PendingSeries> in, List<Attribute> labels) {
    return Optional.ofNullable(in.get(labels)).or(() -> Optional.ofNullable(in.get(NONE)));
  }

  /**
   * Returns the exemplars of both sides, or of the labelled one if the other side has no labels.
   */
  private List<Exemplar> exemplars(List<Attribute> labels) {
    List<Exemplar> ofLeft = exemplars(left, labels);
    List<Exemplar> ofRight = exemplars(right, labels);
    if (left.containsKey(labels) == right.containsKey(labels)) {
      return Stream.concat(ofLeft.stream(), ofRight.stream()).toList();
    }
    return left.containsKey(labels) ? ofLeft : ofRight;
  }

  private static List<Exemplar> exemplars(
      Map<List<Attribute>, PendingSeries> side, List<Attribute> labels) {
    return match(side, labels).map(PendingSeries::exemplars).orElse(List.of());
  }

  private PendingSeries combine(
      PendingSeries first, PendingSeries second, List<Exemplar> exemplars) {
    double[] values = new double[first.intervals()];
    for (int i = 0; i < values.length; i++) {
      values[i] = arithmetic.of(first.value(i), second.value(i));
    }
    return new PendingSeries(labels(first.labels(), second.labels()), values, exemplars);
  }

  private List<Attribute> labels(List<Attribute> first, List<Attribute> second) {
    List<Attribute> labels = new ArrayList<>();
    Optional<String> firstName = Attribute.text(first, NAME);
    Optional<String> secondName = Attribute.text(second, NAME);
    if (firstName.isPresent() && secondName.isPresent()) {
      String both = firstName.get() + " " + arithmetic.sign() + " " + secondName.get();
      labels.add(Attribute.of(NAME, "(" + both + ")"));
    }
    labels.addAll(withoutName(first));
    for (Attribute each : withoutName(second)) {
      if (labels.stream().noneMatch(known -> known.key().equals(each.key()))) {
        labels.add(each);
      }
    }
    return labels;
  }
}
