package io.meshspan.backend.family;

import io.meshspan.conventions.rule.Wildcards;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.log.text.Secrets;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the families' invariants in recorded spans, with the backend's own rules. */
final class RecordedInvariants {
  private static final String TYPE = "invariant";

  private final Families families;
  private final List<FindingKind> kinds;
  private final List<String> spanNames;
  private final Set<String> seen = new HashSet<>();
  private final Replay replay;

  RecordedInvariants(Families families) {
    this.families = families;
    this.kinds =
        families.kinds().byName().values().stream()
            .filter(it -> !it.invariants().isEmpty())
            .toList();
    this.spanNames =
        Stream.concat(
                Stream.of(SpanNames.MESH_NODE_START, SpanNames.MESH_NODE_STOP),
                kinds.stream()
                    .flatMap(kind -> kind.evidence().stream())
                    .filter(each -> each.invariant().isPresent())
                    .map(Evidence::span))
            .distinct()
            .toList();
    this.replay = new Replay(DiagnosisSettings.defaultsFor(families.kinds()));
  }

  void add(Span span) {
    if (spanNames.stream().anyMatch(each -> Wildcards.matches(each, span.name()))) {
      seen.add(span.name());
      replay.add(families.withOutcomeStatus(span));
    }
  }

  /** The invariants whose spans have no value to compare. Optional attributes are no problem. */
  Stream<String> notChecked() {
    return kinds.stream()
        .filter(kind -> kind.evidence().stream().anyMatch(it -> seen.contains(it.span())))
        .flatMap(kind -> replay.missingFor(kind).map(it -> kind.name() + ": " + it).stream());
  }

  /** The violations, and the invariants that could not be checked. Call it once. */
  Stream<LintReport.Problem> problems(long now) {
    List<FindingReport> violations =
        replay.run().stream()
            .map(Finding::report)
            .filter(it -> !it.isHint() && !families.kinds().get(it.kind()).invariants().isEmpty())
            .toList();
    return Stream.concat(
        violations.stream().map(each -> problemOf(each, now)),
        replay
            .limitsOf(kinds)
            .map(it -> new LintReport.Problem("Invariants", "", "", TYPE, it, 0, "", "", now)));
  }

  private static LintReport.Problem problemOf(FindingReport report, long now) {
    SpanRef last = report.evidence().get(report.evidence().size() - 1);
    return new LintReport.Problem(
        report.mesh().qualify("Invariants"),
        "",
        report.kind(),
        TYPE,
        Secrets.mask(report.sentence()),
        report.evidence().size(),
        last.trace().toString(),
        last.spanId().map(Object::toString).orElse(""),
        now);
  }
}
