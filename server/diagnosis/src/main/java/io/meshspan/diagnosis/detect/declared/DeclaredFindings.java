package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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
  private final ExpectedReports expected;
  private final Observations observations;
  private int openFindings;
  private long evaluatedAt;

  // The criteria for which any entry of the evidence has made the last span a report.
  private Span lastSpan;
  private final Set<String> suspects = new HashSet<>();

  public DeclaredFindings(
      FindingKind kind,
      Nodes nodes,
      Reporter reporter,
      ExpectedReports expected,
      Runnable onDropped) {
    this.kind = kind;
    this.isOwn = !FindingKinds.ofBuild().byName().containsKey(kind.name());
    this.nodes = nodes;
    this.reporter = reporter;
    this.expected = expected;
    observations =
        new Observations(
            List.of(kind.name()),
            nodes,
            reporter,
            open ->
                open.evidence().size() == 1 && reporter.limits(open.findingKey()).isImmediate());
    subjects =
        new BoundedMap<FindingKey, WatchedSubject>(
                MAX_SUBJECTS, each -> each.updatedAt, onDropped, updated::remove)
            .rankedBy(WatchedSubject::importance);
  }

  /**
   * Takes a span with the name that the evidence gives.
   *
   * @param isExcused whether it counts only for a finding that is open
   */
  public void onSpan(Evidence evidence, Span span, Node node, boolean isExcused, long now) {
    if (!evidence.hasKindOf(span)) {
      return;
    }
    if (!span.equals(lastSpan)) {
      lastSpan = observations.isEmpty() ? null : span;
      suspects.clear();
    }
    for (SpanReport each : SpanReport.allIn(evidence, span, node, now)) {
      // Finding the subject costs more than the test, but a tuned threshold depends on it.
      if (reporter.settings().rules().tunings().containsKey(kind.name())
          || evidence.test(each::get, kind.limits())) {
        Optional<FindingKey> key =
            subjectOf(each)
                .map(subject -> FindingKey.of(node.mesh(), kind.name(), subject))
                .filter(it -> !isExcused || reporter.isOpen(it));
        if (key.isPresent() && add(key.get(), each) && !observations.isEmpty()) {
          suspects.add(nameOf(evidence, key.get().subjects().get(0).text()));
        }
      }
    }
    if (!observations.isEmpty()) {
      observe(new SpanReport(evidence, span, List.of(), node, now));
    }
  }

  /** Returns whether the span is a report that continues or begins an episode. */
  private boolean add(FindingKey key, SpanReport report) {
    Limits limits = reporter.limits(key);
    if (!report.evidence().test(report::get, limits)) {
      return false;
    }
    boolean isEarly = subjects.size() < MAX_SUBJECTS / 2;
    WatchedSubject subject =
        subjects.getOrAdd(
            key, any -> new WatchedSubject(kind, key, reporter, isEarly), report.at());
    updated.add(subject);
    return subject.add(report, limits);
  }

  private void observe(SpanReport report) {
    Evidence evidence = report.evidence();
    long now = report.at();
    observations.add(
        report.node(), it -> suspects.contains(it.name()), Outcome.SUSPECT, NEVER, now);
    boolean isExcluded =
        !evidence.condition().attribute().isEmpty()
            && evidence.unless().stream()
                .anyMatch(it -> it.bound().isEmpty() && it.test(report::get));
    if (!isExcluded && !ExpectedReports.isOnlyInTrouble(evidence)) {
      Predicate<String> isAbout = namesIn(report).and(name -> !suspects.contains(name));
      observations.add(report.node(), it -> isAbout.test(it.name()), Outcome.HEALTHY, NEVER, now);
    }
  }

  /**
   * The criteria that a span is about. If only a fault names its subject, that is all of them, or
   * for nodes those that take part in the span.
   */
  private Predicate<String> namesIn(SpanReport report) {
    Evidence evidence = report.evidence();
    if (!isAboutAttribute(evidence) || report.firstOf(evidence.about()) != null) {
      return nameOf(evidence, subjectOf(report).map(Subject::text).orElse(""))::equals;
    } else if (!kind.aboutType().equals("node") || !evidence.event().isEmpty()) {
      return name -> name.startsWith(nameOf(evidence, ""));
    }
    Set<String> names = new HashSet<>(Set.of(nameOf(evidence, report.node().name())));
    for (Attribute each : report.span().attributes()) {
      String text = SpanReport.text(each.value());
      names.add(nameOf(evidence, text));
      nodes.find(report.node(), text).ifPresent(it -> names.add(nameOf(evidence, it.name())));
    }
    return names::contains;
  }

  private static boolean isAboutAttribute(Evidence evidence) {
    return !evidence.about().isEmpty() && !evidence.about().contains(Subject.Whole.MESH.text());
  }

  /**
   * The name of a criterion: the entry of the evidence, and the subject that its span must name.
   */
  private static String nameOf(Evidence evidence, String subject) {
    return evidence.span() + " about " + (isAboutAttribute(evidence) ? subject : "");
  }

  /** Its value is the node that has reported the fault. */
  private Criterion criterionOf(Evidence evidence, FindingKey key, String node) {
    boolean isOfNode = kind.isPerNode() || evidence.about().isEmpty();
    String name = nameOf(evidence, key.subjects().get(0).text());
    return new Criterion(isOfNode ? node : "", name, node, false);
  }

  /** A finding of the last release, or of a rule whose span has changed since, has no criteria. */
  private List<Criterion> criteriaOf(FindingReport open) {
    List<Criterion> own =
        open.criteria().stream().filter(it -> evidenceOf(it).isPresent()).toList();
    if (!own.isEmpty() || kind.evidence().stream().anyMatch(Evidence::isComparison)) {
      return own;
    }
    return open.evidence().stream()
        .map(each -> criterionOf(kind.evidence().get(0), open.findingKey(), each.node()))
        .toList();
  }

  private Optional<Evidence> evidenceOf(Criterion criterion) {
    return kind.declared().stream()
        .filter(each -> criterion.name().startsWith(nameOf(each, "")))
        .findFirst();
  }

  /** Where no span is healthy, the node that reported the fault must be able to report it again. */
  private void observeSilence(FindingReport open, Criterion criterion) {
    Evidence evidence = evidenceOf(criterion).orElseThrow();
    Optional<Node> sender = nodes.named(open.mesh(), criterion.value());
    if (sender.isPresent() && ExpectedReports.isOnlyInTrouble(evidence)) {
      for (Node each :
          sender.get().isMember() ? Set.of(sender.get()) : sender.get().peersAndSelf()) {
        long at = expected.couldReportAt(each, evidence.span());
        if (at > evaluatedAt) {
          observations.add(each, criterion::equals, Outcome.UNREPORTED, NEVER, at);
        }
      }
    }
  }

  private Optional<Subject> subjectOf(SpanReport report) {
    List<String> about = report.evidence().about();
    if (!isAboutAttribute(report.evidence())) {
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
    for (WatchedSubject each : updated) {
      each.detect(it -> criterionOf(it.evidence(), each.key, it.node().name()), now)
          .ifPresent(detection -> report(each, detection, now));
    }
    updated.clear();
    List<FindingReport> open = reporter.open(kind.name());
    open.forEach(each -> criteriaOf(each).forEach(criterion -> observeSilence(each, criterion)));
    observations.verify(this::criteriaOf, now);
    openFindings = open.size();
    evaluatedAt = now;
    subjects.values().removeIf(each -> each.expire(now));
  }

  /** The finding of a user's rule keeps its advice as a note, since the rule may be removed. */
  static void addCheck(FindingKind kind, FindingKey key, Reporter reporter) {
    if (!kind.check().isEmpty() && !FindingKinds.ofBuild().byName().containsKey(kind.name())) {
      reporter.setCheck(key, Optional.of(new Note(Note.Type.CHECK, kind.check())));
    }
  }

  private void report(WatchedSubject subject, Detection detection, long now) {
    boolean isNew = !reporter.isOpen(subject.key);
    if (isNew && (isOwn || kind.aboutType().equals("client")) && openFindings >= MAX_OPEN) {
      reporter.fold(detection, subject.hold(), now);
      return;
    }
    reporter.report(detection, subject.hold(), now);
    if (reporter.isOpen(subject.key)) {
      openFindings += isNew ? 1 : 0;
      subject.onReported();
      observations.await(detection, now);
      addCheck(kind, subject.key, reporter);
    }
  }
}
