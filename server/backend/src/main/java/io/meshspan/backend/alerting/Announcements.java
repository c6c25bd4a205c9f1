package io.meshspan.backend.alerting;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Severity;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What receivers have been told about a firing incident. Changed figures are no news, nor is a note
 * that disappears and returns. Not thread-safe.
 */
final class Announcements {
  /** A culprit that changes more often than this is not worth a notification each time. */
  private static final int MAX_CULPRITS = 5;

  private final Set<String> culprits = new HashSet<>();
  private final Set<Long> silentSources = new HashSet<>();
  private Finding root;
  private long evidence;
  private Severity severity;

  Announcements(Finding root, Severity severity) {
    this.root = root;
    this.severity = severity;
    var unused = addNotes();
  }

  /** Records a severity, and returns whether it is higher than all before. */
  boolean escalatesTo(Severity current) {
    boolean isHigher = current.compareTo(severity) > 0;
    severity = isHigher ? current : severity;
    return isHigher;
  }

  /**
   * Records the incident's root, and returns whether it is news: another fault, a new culprit, more
   * evidence, another kind, subject or confidence, or data that stops or returns.
   */
  boolean update(Finding current) {
    FindingReport before = root.report();
    FindingReport now = current.report();
    boolean isOtherFault =
        current.id() != root.id()
            && !now.findingKey().stable().equals(before.findingKey().stable());
    boolean hasChanged =
        !now.kind().equals(before.kind())
            || !now.findingKey().stable().equals(before.findingKey().stable())
            || now.confidence() != before.confidence()
            || current.noDataSince().isPresent() != root.noDataSince().isPresent();
    root = current;
    boolean hasNewNotes = addNotes();
    return isOtherFault || (current.isOpen() && (hasChanged || hasNewNotes));
  }

  /** Records the findings that have alerts, and returns whether a further source sends nothing. */
  boolean addSilentSources(Stream<Finding> findings) {
    return silentSources.addAll(
        findings.filter(it -> it.report().findingKey().isLackOfData()).map(Finding::id).toList());
  }

  private boolean addNotes() {
    boolean hasMoreEvidence = root.evidenceNoteCount() > evidence;
    evidence = Math.max(evidence, root.evidenceNoteCount());
    boolean hasNewCulprit = culprits.size() < MAX_CULPRITS && culprits.addAll(root.culprits());
    return hasMoreEvidence || hasNewCulprit;
  }
}
