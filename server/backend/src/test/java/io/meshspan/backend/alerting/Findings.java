package io.meshspan.backend.alerting;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Findings in the states that they go through. */
public final class Findings {
  private static final long SINCE = 1_600_000_000_000_000_000L;

  private Findings() {}

  /** An open finding that a node is silent, which is likely. */
  public static Finding silent(long id, String node) {
    return silent(id, node, SINCE);
  }

  public static Finding silent(long id, String node, long since) {
    FindingKey topic = FindingKey.of(MeshId.DEFAULT, "silent", new Subject.OfNode(node, true));
    FindingReport report =
        new FindingReport(
            topic, false, "Silent", since, Confidence.LIKELY, node + " is mute.", List.of());
    OptionalLong none = OptionalLong.empty();
    return new Finding(id, report, since + 1, FindingState.FIRING, id, none, List.of());
  }

  /** An open finding about a database, with a note. */
  public static Finding slowDatabase(long id, Confidence confidence) {
    FindingKey topic =
        FindingKey.of(MeshId.DEFAULT, "slow-dependency", new Subject.OfDependency("MySQL " + id));
    FindingReport report =
        new FindingReport(
            topic,
            false,
            "Slow dependency",
            SINCE,
            confidence,
            "It is slow.",
            List.of(),
            List.of(new Note(Note.Type.IMPACT, "All orders wait.")),
            List.of());
    OptionalLong none = OptionalLong.empty();
    return new Finding(id, report, SINCE + 1, FindingState.FIRING, id, none, List.of());
  }

  /** The same finding, now known to be a crash. */
  public static Finding killed(Finding f) {
    FindingReport old = f.report();
    FindingKey topic = new FindingKey(old.mesh(), "kill", old.subjects());
    FindingReport report =
        new FindingReport(
            topic, false, "Crashed", old.since(), Confidence.CERTAIN, "Dead.", List.of());
    return new Finding(
        f.id(),
        report,
        f.foundAt(),
        FindingState.of(f.until(), OptionalLong.empty(), "", false),
        f.incident(),
        f.cause(),
        List.of());
  }

  /** The same finding, with evidence from oslo that began a second earlier. */
  public static Finding withEvidence(Finding f, String sentence) {
    Note.Source source = new Note.Source("oslo", f.report().since() - 1_000_000_000L);
    return with(f, new Note(Note.Type.EVIDENCE, sentence, Optional.of(source)));
  }

  private static Finding with(Finding f, Note note) {
    FindingReport old = f.report();
    FindingReport report =
        new FindingReport(
            old.findingKey(),
            false,
            old.title(),
            old.since(),
            old.confidence(),
            old.sentence(),
            List.of(),
            List.of(note),
            List.of());
    return new Finding(
        f.id(),
        report,
        f.foundAt(),
        FindingState.of(f.until(), OptionalLong.empty(), "", false),
        f.incident(),
        f.cause(),
        f.changes());
  }

  /** An open, certain finding of a kind about a node. */
  public static Finding of(long id, String kind, String node) {
    FindingKey key = FindingKey.of(MeshId.DEFAULT, kind, new Subject.OfNode(node, true));
    FindingReport report =
        new FindingReport(
            key, false, kind, SINCE, Confidence.CERTAIN, node + " has " + kind + ".", List.of());
    OptionalLong none = OptionalLong.empty();
    return new Finding(id, report, SINCE + 1, FindingState.FIRING, id, none, List.of());
  }

  /** The same finding, with the culprit that an explainer has found. */
  public static Finding withCulprit(Finding f, String sentence) {
    return with(f, new Note(Note.Type.CAUSE, sentence));
  }

  static IncidentDescriber describer(Set<Long> silenced) {
    return new IncidentDescriber(
        FindingKinds.ofBuild(), RuleSettings.of(FindingKinds.ofBuild()), silenced);
  }

  public static Finding ended(Finding f) {
    return end(f, false);
  }

  /** The same finding, whose rule has seen nothing since a second after it began. */
  public static Finding unverified(Finding f) {
    return after(f, FindingState.Event.UNKNOWN, "");
  }

  public static Finding after(Finding f, FindingState.Event event, String by) {
    FindingState state = f.state().after(event, f.report().since() + 1_000_000_000L, by);
    return new Finding(f.id(), f.report(), f.foundAt(), state, f.incident(), f.cause(), List.of());
  }

  /** An open finding that a service sends nothing. */
  public static Finding noData(long id, String service) {
    FindingKey key = FindingKey.of(MeshId.DEFAULT, "no-data", new Subject.OfService(service));
    String sentence = "No data from " + service + ".";
    FindingReport report =
        new FindingReport(key, false, "No data", SINCE, Confidence.LIKELY, sentence, List.of());
    OptionalLong none = OptionalLong.empty();
    return new Finding(id, report, SINCE + 1, FindingState.FIRING, id, none, List.of());
  }

  public static Finding withdrawn(Finding f) {
    return end(f, true);
  }

  private static Finding end(Finding f, boolean isWithdrawn) {
    OptionalLong until = OptionalLong.of(f.report().since() + 5_000_000_000L);
    return new Finding(
        f.id(),
        f.report(),
        f.foundAt(),
        FindingState.of(until, OptionalLong.empty(), "", isWithdrawn),
        f.incident(),
        f.cause(),
        List.of());
  }

  public static Finding in(String mesh, Finding f) {
    FindingReport old = f.report();
    FindingKey key = new FindingKey(new MeshId(mesh), old.kind(), old.subjects());
    FindingReport report =
        new FindingReport(
            key, false, old.title(), old.since(), old.confidence(), old.sentence(), List.of());
    return new Finding(
        f.id(),
        report,
        f.foundAt(),
        FindingState.of(f.until(), OptionalLong.empty(), "", false),
        f.incident(),
        f.cause(),
        List.of());
  }

  public static Finding causedBy(Finding f, Finding cause) {
    OptionalLong id = OptionalLong.of(cause.id());
    return new Finding(
        f.id(),
        f.report(),
        f.foundAt(),
        FindingState.of(f.until(), OptionalLong.empty(), "", false),
        cause.incident(),
        id,
        List.of());
  }
}
