package io.meshspan.backend.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.support.Times;
import java.util.List;
import java.util.stream.Stream;

/**
 * The leader's findings, which every backend serves.
 *
 * @param withdrawn the findings that were withdrawn most recently
 * @param evaluatedAt the time of the evaluation, on the rules' clock
 */
record PublishedFindings(List<Finding> findings, List<Finding> withdrawn, long evaluatedAt) {
  static final PublishedFindings NONE = new PublishedFindings(List.of(), List.of(), Times.NEVER);

  PublishedFindings {
    findings = List.copyOf(findings);
    withdrawn = List.copyOf(withdrawn);
  }

  List<Finding> findingsAndWithdrawn() {
    return Stream.concat(findings.stream(), withdrawn.stream()).toList();
  }

  /** Returns these findings, marked as still valid at a later evaluation. */
  PublishedFindings confirmedAt(long time) {
    return new PublishedFindings(findings, withdrawn, Math.max(evaluatedAt, time));
  }
}
