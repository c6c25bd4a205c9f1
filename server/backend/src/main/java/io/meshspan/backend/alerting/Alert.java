package io.meshspan.backend.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.log.text.Secrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The alert for one finding. Labels and fingerprint are its identity: they are fixed when it fires,
 * while the finding's kind and confidence may change.
 *
 * @param finding its latest state
 */
record Alert(Map<String, String> labels, String fingerprint, Finding finding) {
  static final String NAME = "MeshspanFinding";

  /** The severity is that of the finding's incident. */
  static Alert of(Finding finding, Severity severity) {
    FindingReport report = finding.report();
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("alertname", NAME);
    labels.put("incident", Long.toString(finding.incident()));
    labels.put("kind", report.kind());
    labels.put("subjects", Secrets.mask(String.join(",", report.subjectTexts())));
    labels.put("confidence", report.confidence().text());
    labels.put("mesh", report.mesh().name());
    labels.put("severity", severity.label());
    // Includes the time, since ids restart at 1 in a backend without a data directory.
    byte[] identity = (labels + " " + finding.id() + " " + finding.foundAt()).getBytes(UTF_8);
    UUID hash = UUID.nameUUIDFromBytes(identity);
    long fingerprint = hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
    return new Alert(labels, "%016x".formatted(fingerprint), finding);
  }

  boolean isAbout(Finding other) {
    return isSame(finding, other);
  }

  /** Returns true if both are states of one finding. Ids repeat if the findings file was lost. */
  static boolean isSame(Finding one, Finding other) {
    return one.id() == other.id() && one.foundAt() / 1_000_000 == other.foundAt() / 1_000_000;
  }

  Alert with(Finding newer) {
    return new Alert(labels, fingerprint, newer);
  }
}
