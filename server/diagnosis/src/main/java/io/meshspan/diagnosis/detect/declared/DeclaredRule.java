package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKind;

/** Passes spans to a kind that the registry declares with its sentence. */
public record DeclaredRule(FindingKind kind, DeclaredFindings findings, ExpectedReports expected)
    implements Rule {
  @Override
  public void subscribe(Subscriptions spans) {
    for (Evidence each : kind.declared()) {
      spans.add(
          each.span(),
          (span, node, now) ->
              findings.onSpan(each, span, node, expected.contains(span, node, now), now));
    }
  }

  @Override
  public void evaluate(long now) {
    findings.evaluate(now);
  }
}
