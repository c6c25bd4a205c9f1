package io.meshspan.diagnosis.verdict;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Report;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules' interface to the finding log: opens, confirms and ends findings. */
public final class Reporter {
  private final FindingLog log;
  private final FindingKinds kinds;
  private final Set<String> ignoredKinds;
  private final BooleanSupplier hasSeveralMeshes;

  public Reporter(
      FindingLog log,
      FindingKinds kinds,
      Set<String> ignoredKinds,
      BooleanSupplier hasSeveralMeshes) {
    this.log = log;
    this.kinds = kinds;
    this.ignoredKinds = ignoredKinds;
    this.hasSeveralMeshes = hasSeveralMeshes;
  }

  /** Opens or confirms a finding, which expires after {@link FindingLog#EXPIRY}. */
  public void report(Verdict verdict, long now) {
    report(verdict, FindingLog.EXPIRY, now);
  }

  /** Opens or confirms a finding, and keeps it open for this long without another report. */
  public void report(Verdict verdict, long keepFor, long now) {
    Topic topic = verdict.topic();
    if (ignoredKinds.contains(topic.kind())) {
      log.withdraw(topic, verdict.since()); // it may have been open with another kind
      return;
    }
    Report report =
        new Report(
            topic,
            hasSeveralMeshes.getAsBoolean(),
            kinds.get(topic.kind()).title(),
            verdict.since(),
            verdict.confidence(),
            verdict.statement().text(),
            verdict.evidence());
    log.report(report, verdict.lastSeen(), keepFor, now);
  }

  public void end(Topic topic, long at) {
    log.end(topic, at);
  }

  /** Ends a finding at the time at which its fault was last seen. */
  public void expire(Topic topic) {
    log.expire(topic);
  }

  /** Extends a finding's expiry, if it is open. */
  public void keep(Topic topic, long now) {
    log.keep(topic, now);
  }

  public void withdraw(Topic topic, long since) {
    log.withdraw(topic, since);
  }

  public boolean isOpen(Topic topic) {
    return log.isOpen(topic);
  }

  /** Returns the open finding with this key. */
  public Optional<Report> find(Topic topic) {
    return log.find(topic);
  }

  /** Replaces the notes of a finding, if it is open. */
  public void annotate(Topic topic, List<Note> notes) {
    log.annotate(topic, notes);
  }

  /** Makes an open finding the consequence of another. */
  public void explain(Topic effect, Topic cause) {
    log.explain(effect, cause);
  }

  /** Whether an open finding about this node alone may cause findings of this kind. */
  public boolean hasCauseOf(String kind, Node node) {
    return topicsOfCauses(kind, node).anyMatch(this::isOpen);
  }

  /** The latest findings about this node alone that may cause this kind, also ended ones. */
  public Stream<Report> latestCausesOf(String kind, Node node) {
    return topicsOfCauses(kind, node)
        .flatMap(
            topic -> log.findLatest(topic).filter(each -> each.topic().equals(topic)).stream());
  }

  private Stream<Topic> topicsOfCauses(String kind, Node node) {
    return kinds.byName().values().stream()
        .filter(each -> each.explains().contains(kind) && !each.name().equals("partition"))
        .map(each -> node.topic(each.name()));
  }

  /**
   * Records a change, to be shown with the findings that it may cause within {@code reach}
   * nanoseconds.
   */
  public void changed(Change change, long reach, Predicate<Topic> mayCause) {
    log.changed(change, reach, mayCause);
  }

  /** Records a change of a node, to be shown with the findings about it that follow. */
  public void changed(Node node, Statement statement, Span span) {
    MeshId mesh = node.mesh();
    String name = node.name();
    log.changed(
        new Change(span.endEpochNanos(), name, statement.text(), span.traceId()),
        MINUTE,
        topic ->
            topic.mesh().equals(mesh)
                && topic.subjects().stream().anyMatch(each -> each.nodes().contains(name)));
  }

  /** Records a change of a mesh, to be shown with the findings of one kind that follow. */
  public void changed(MeshId mesh, String kind, Statement statement, Span span) {
    log.changed(
        new Change(
            span.endEpochNanos(), Subject.Whole.MESH.text(), statement.text(), span.traceId()),
        MINUTE,
        topic -> topic.mesh().equals(mesh) && topic.kind().equals(kind));
  }
}
