package io.meshspan.diagnosis.detect.declared;

import io.meshspan.conventions.rule.Wildcards;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.SpanRule;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the kinds of the settings, and those of families that read undeclared names. It looks at all
 * spans, because a subscription to a name would make those spans typed, and hide them from the
 * rules for services.
 */
public final class OwnRules implements Rule {
  private record Subscription(Evidence evidence, UnseenNames unseen, Handler handler) {}

  private record Running(
      DeclaredFindings findings, List<SpanRule> comparisons, List<Subscription> subscriptions) {}

  private final Reporter reporter;
  private final Function<FindingKind, DeclaredFindings> findingsOf;
  private final BiFunction<FindingKind, Evidence, SpanRule> comparisonOf;
  private final Map<FindingKind, Running> byKind = new LinkedHashMap<>();
  private List<Subscription> subscriptions = List.of();

  /** The second function creates the rule for evidence that compares spans. */
  public OwnRules(
      Reporter reporter,
      Function<FindingKind, DeclaredFindings> findingsOf,
      BiFunction<FindingKind, Evidence, SpanRule> comparisonOf) {
    this.reporter = reporter;
    this.findingsOf = findingsOf;
    this.comparisonOf = comparisonOf;
  }

  /** An unchanged kind keeps its episodes, and a changed one its open findings. */
  public void apply(List<FindingKind> kinds) {
    byKind.keySet().retainAll(kinds);
    kinds.forEach(kind -> byKind.computeIfAbsent(kind, this::start));
    subscriptions = byKind.values().stream().flatMap(it -> it.subscriptions().stream()).toList();
  }

  private Running start(FindingKind kind) {
    Running running = new Running(findingsOf.apply(kind), new ArrayList<>(), new ArrayList<>());
    for (Evidence each : kind.evidence()) {
      Handler handler =
          (span, node, now) -> running.findings().onSpan(each, span, node, false, now);
      if (each.isComparison()) {
        SpanRule comparison = comparisonOf.apply(kind, each);
        running.comparisons().add(comparison);
        handler = comparison;
      }
      running.subscriptions().add(new Subscription(each, new UnseenNames(kind, each), handler));
    }
    return running;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.addTyped(this::onSpan);
    spans.addUntyped(this::onSpan);
  }

  private void onSpan(Span span, Node node, long now) {
    for (int i = 0; i < subscriptions.size(); i++) {
      Subscription each = subscriptions.get(i);
      if (Wildcards.matches(each.evidence().span(), span.name())) {
        each.unseen().onSpan(span, node, now);
        each.handler().on(span, node, now);
      }
    }
  }

  public boolean reads(Span span) {
    return !subscriptions.isEmpty()
        && subscriptions.stream()
            .anyMatch(each -> Wildcards.matches(each.evidence().span(), span.name()));
  }

  @Override
  public void evaluate(long now) {
    Predicate<String> isRemoved = kind -> !reporter.kinds().byName().containsKey(kind);
    reporter.open(isRemoved).forEach(open -> reporter.answer(open.findingKey(), Health.GONE, now));
    byKind.values().forEach(each -> each.findings().evaluate(now));
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    comparing().forEach(each -> each.accept(accepted, now));
  }

  @Override
  public void finish(long now) {
    comparing().forEach(each -> each.finish(now));
  }

  private Stream<SpanRule> comparing() {
    return byKind.values().stream().flatMap(each -> each.comparisons().stream());
  }

  /** Evaluates the evidence that compares spans, which must wait while spans are delayed. */
  public Rule comparisons() {
    return new Rule() {
      @Override
      public boolean comparesNodes() {
        return true;
      }

      @Override
      public void evaluate(long now) {
        comparing().forEach(each -> each.evaluate(now));
      }

      @Override
      public Stream<BlindSpot> blindSpots() {
        return comparing().flatMap(Rule::blindSpots);
      }
    };
  }

  /** One for each kind with a name that no span has had. */
  @Override
  public Stream<BlindSpot> blindSpots() {
    return byKind.entrySet().stream()
        .flatMap(
            each ->
                each.getValue().subscriptions().stream()
                    .flatMap(it -> it.unseen().describe().stream())
                    .limit(1)
                    .map(unseen -> BlindSpot.ofRule(each.getKey().name(), unseen)));
  }
}
