package io.meshspan.diagnosis.report;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import java.util.List;

/**
 * A fault that a rule has detected. Times are those of the spans.
 *
 * @param lastSeen when the fault was last seen
 * @param criteria what must recover; they add to those of earlier reports
 */
public record Detection(
    FindingKey findingKey,
    Confidence confidence,
    long since,
    long lastSeen,
    Statement statement,
    List<SpanRef> evidence,
    List<Criterion> criteria) {
  /** Creates a detection whose subject says what must recover. */
  public Detection(
      FindingKey findingKey,
      Confidence confidence,
      long since,
      long lastSeen,
      Statement statement,
      List<SpanRef> evidence) {
    this(findingKey, confidence, since, lastSeen, statement, evidence, List.of());
  }

  /** Returns a copy with these criteria. */
  public Detection with(List<Criterion> others) {
    return new Detection(findingKey, confidence, since, lastSeen, statement, evidence, others);
  }
}
