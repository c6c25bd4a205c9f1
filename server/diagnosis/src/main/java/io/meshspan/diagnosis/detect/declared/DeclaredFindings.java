package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.Span;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Matches spans with the evidence of one declared kind, and reports its findings. */
public final class DeclaredFindings {
  private static final int MAX_SUBJECTS = 2_000;

  /** Neither clients, who choose their names, nor an operator's rule may fill the finding log. */
  private static final int MAX_OPEN = 50;

  private final FindingKind kind;
  private final boolean isOwn;
  private final Nodes nodes;
  private final Reporter reporter;

  private final BoundedMap<FindingKey, WatchedSubject> subjects;
  private final Set<WatchedSubject> updated = new LinkedHashSet<>();
  private final Set<FindingKey> reported = new HashSet<>();

  public DeclaredFindings(FindingKind kind, Nodes nodes, Reporter reporter, Runnable onDropped) {
    this.kind = kind;
    this.isOwn = !FindingKinds.ofBuild().byName().containsKey(kind.name());
    this.nodes = nodes;
    this.reporter = reporter;

    subjects =
        new BoundedMap<FindingKey, WatchedSubject>(
                MAX_SUBJECTS, each -> each.updatedAt, onDropped, updated::remove)
            .rankedBy(WatchedSubject::importance);
  }

  /** Takes a span with the name that the evidence gives. */
  public void onSpan(Evidence evidence, Span span, Node node, long now) {
    if (evidence.hasKindOf(span)) {
      SpanReport.allIn(evidence, span, node, now).forEach(this::add);
    }
  }

  private void add(SpanReport report) {
    // Finding the subject costs more than the test, but a tuned threshold depends on it.
    if (reporter.settings().rules().tunings().containsKey(kind.name())
        || report.evidence().test(report::get, kind.limits())) {
      subjectOf(report)
          .ifPresent(
              subject -> add(FindingKey.of(report.node().mesh(), kind.name(), subject), report));
    }
  }

  private void add(FindingKey key, SpanReport report) {
    Limits limits = reporter.limits(key);
    if (!report.evidence().test(report::get, limits)) {
      return;
    }
    boolean isEarly = subjects.size() < MAX_SUBJECTS / 2;
    WatchedSubject subject =
        subjects.getOrAdd(
            key, any -> new WatchedSubject(kind, key, reporter, isEarly), report.at());
    subject.add(report, limits);
    updated.add(subject);
  }

  private Optional<Subject> subjectOf(SpanReport report) {
    List<String> about = report.evidence().about();
    if (about.isEmpty() || about.contains(Subject.Whole.MESH.text())) {
      return Optional.of(about.isEmpty() ? report.node().subject() : Subject.Whole.MESH);
    }
    String name = SpanReport.text(report.firstOf(about));
    if (!kind.aboutType().equals("node")) {
      return Optional.of(Subject.of(kind.aboutType(), name.isEmpty() ? "unnamed" : name));
    }
    if (name.isEmpty() || name.length() > SpanReport.MAX_TEXT) {
      return Optional.empty(); // guessing the subject could blame a healthy node
    }
    return Optional.of(
        nodes
            .find(report.node(), name)
            .map(Node::subject)
            .orElseGet(() -> new Subject.OfNode(name, true)));
  }

  public void evaluate(long now) {
    reported.removeIf(key -> !reporter.isOpen(key));
    for (WatchedSubject each : updated) {
      each.report(this::hasRoom, now);
      if (reporter.isOpen(each.key)) {
        reported.add(each.key);
      }
      addCheck(kind, each.key, reporter);
    }
    updated.clear();
    subjects.values().removeIf(each -> each.expire(now));
  }

  /** The finding of a user's rule keeps its advice as a note, since the rule may be removed. */
  static void addCheck(FindingKind kind, FindingKey key, Reporter reporter) {
    if (!kind.check().isEmpty() && !FindingKinds.ofBuild().byName().containsKey(kind.name())) {
      reporter.setCheck(key, Optional.of(new Note(Note.Type.CHECK, kind.check())));
    }
  }

  /** Ends the open findings, because the kind is no longer declared. */
  public void endAll() {
    reported.forEach(reporter::expire);
  }

  private boolean hasRoom() {
    return !(isOwn || kind.aboutType().equals("client")) || reported.size() < MAX_OPEN;
  }
}
