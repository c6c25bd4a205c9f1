package io.meshspan.api.core;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Properties of an operation: its name, family, span kinds and counters. Immutable; each generated
 * span class has one.
 */
public final class SpanType {
  static final AttributeKey<String> FAMILY = AttributeKey.stringKey("meshspan.family");
  static final AttributeKey<String> OPERATION = AttributeKey.stringKey("meshspan.operation");
  static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("meshspan.outcome");
  static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

  private final String family;
  private final String name;
  private final SpanKind kind;
  private final List<SpanKind> kinds;
  private final List<MetricType> counters;
  private final boolean isCounted;
  private final Attributes labels;
  private final Map<String, Attributes> labelsByOutcome;
  private final List<String> errorOutcomes;
  private final boolean hasErrorOutcomes;

  private SpanType(
      String family,
      String name,
      List<SpanKind> kinds,
      List<MetricType> counters,
      Map<String, Attributes> labelsByOutcome,
      List<String> errorOutcomes) {
    this.family = family;
    this.name = name;
    this.kinds = kinds;
    kind = kinds.get(0);
    this.counters = counters;
    isCounted = !counters.isEmpty();
    this.labels = Attributes.of(FAMILY, family, OPERATION, name);
    this.labelsByOutcome = labelsByOutcome;
    this.errorOutcomes = errorOutcomes;
    hasErrorOutcomes = !errorOutcomes.isEmpty();
  }

  /**
   * Creates a type without outcomes and counters.
   *
   * @param family the family's ID, for example {@code raft}
   * @param name the span's name, for example {@code raft.leader_election}
   * @param kind the default span kind
   * @param otherKinds further kinds that {@code as(kind)} may select
   */
  public static SpanType of(String family, String name, SpanKind kind, SpanKind... otherKinds) {
    SpanKind[] kinds = new SpanKind[otherKinds.length + 1];
    kinds[0] = kind;
    System.arraycopy(otherKinds, 0, kinds, 1, otherKinds.length);
    return new SpanType(family, name, List.of(kinds), List.of(), Map.of(), List.of());
  }

  /** Adds the possible outcomes of the operation, which become a metric attribute. */
  public SpanType outcomes(WireValue... outcomes) {
    Map<String, Attributes> byOutcome = new HashMap<>();
    for (WireValue outcome : outcomes) {
      byOutcome.put(
          outcome.wireValue(), labels.toBuilder().put(OUTCOME, outcome.wireValue()).build());
    }
    return new SpanType(family, name, kinds, counters, Map.copyOf(byOutcome), errorOutcomes);
  }

  /** Makes one of the outcomes an error: a span that ends with it gets the status ERROR. */
  public SpanType failingOn(WireValue outcome) {
    List<String> errors = new ArrayList<>(errorOutcomes);
    errors.add(outcome.wireValue());
    return new SpanType(family, name, kinds, counters, labelsByOutcome, List.copyOf(errors));
  }

  /** Adds counters that are incremented by each ended span. */
  public SpanType counting(MetricType... counting) {
    return new SpanType(family, name, kinds, List.of(counting), labelsByOutcome, errorOutcomes);
  }

  /** The family's ID, for example {@code raft}. */
  public String family() {
    return family;
  }

  /** The span's name, for example {@code raft.leader_election}. */
  public String name() {
    return name;
  }

  /** The supported span kinds; the first is the default. */
  public List<SpanKind> kinds() {
    return kinds;
  }

  SpanKind kind() {
    return kind;
  }

  List<MetricType> counters() {
    return counters;
  }

  boolean hasErrorOutcomes() {
    return hasErrorOutcomes;
  }

  boolean isError(String outcome) {
    return outcome != null && errorOutcomes.contains(outcome);
  }

  boolean isCounted() {
    return isCounted;
  }

  /** The metric attributes: family and operation, but no IDs. */
  Attributes labels() {
    return labels;
  }

  Attributes withOutcome(Attributes current, String outcome) {
    Attributes updated = labelsByOutcome.getOrDefault(outcome, labels);
    String errorType = current.get(ERROR_TYPE);
    return errorType == null ? updated : withError(updated, errorType);
  }

  /** The metric attributes with an error type. Allocates, since errors are rare. */
  Attributes withError(Attributes current, String errorType) {
    return current.toBuilder().put(ERROR_TYPE, errorType).build();
  }

  @Override
  public String toString() {
    return name;
  }
}
