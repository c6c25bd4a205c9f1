package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.detect.nodes.Absence.KILL;
import static io.meshspan.diagnosis.detect.nodes.Absence.PAUSE;
import static io.meshspan.diagnosis.detect.nodes.Absence.SILENT;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.diagnosis.topology.contact.Contact;
import io.meshspan.diagnosis.topology.node.ContactFailure;
import io.meshspan.diagnosis.topology.node.Gap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.Restart;
import io.meshspan.model.names.SpanNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports nodes that are or were absent: {@code silent}, or {@code kill} and {@code pause} once
 * there is evidence of the cause. Missing spans alone do not show the cause.
 */
public final class AbsenceRule implements Rule {
  private final Nodes nodes;
  private final Reporter reporter;
  private final CrashReporter crashes;
  private final GapClassifier returns;
  private final PauseReporter pauses;
  private final Map<Node, Absence> absences = new LinkedHashMap<>();

  public AbsenceRule(Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.crashes = new CrashReporter(reporter);
    this.returns = new GapClassifier(reporter);
    this.pauses = new PauseReporter(reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.MESH_NODE_START,
        (span, node, now) -> reporter.changed(node, Sentence.STARTED.with(node), span));
    spans.add(PauseReporter.SPAN, pauses::add);
    spans.addContacts(AbsenceRule::onContact);
  }

  /** A request that began long after it was sent is evidence that the node was frozen. */
  private static void onContact(Contact contact) {
    boolean hasWaited =
        contact.callerWaited() == Contact.FAILED_CALL || contact.callerWaited() >= contact.offset();
    if (contact.offset() > SECOND && hasWaited) {
      ChildSpan child = contact.child();
      contact
          .to()
          .activity()
          .gap()
          .ifPresent(gap -> gap.addDelayedCall(child.ref(), child.start(), contact.offset()));
    }
  }

  @Override
  public void restore(FindingReport open, long now) {
    if (open.findingKey().isAbsence()
        && open.subjects().get(0) instanceof Subject.OfNode subject
        && subject.isMember()) {
      nodes
          .restoreMissing(open.mesh(), subject.name(), open.since())
          .ifPresent(node -> restore(node, open));
    }
  }

  private void restore(Node node, FindingReport open) {
    Absence absence = absences.get(node);
    if (absence == null || absence.gap != null) {
      absence = new Absence(node, open.since());
      absences.put(node, absence);
    }
    if (!open.kind().equals(SILENT)) {
      absence.kind = open.kind();
    }
    absence.isReported = true;
  }

  @Override
  public void evaluate(long now) {
    nodes.restarts().forEach(restart -> onRestart(restart, now));
    crashes.expire(now);
    for (Node node : nodes.withAnomalies()) {
      if (node.state().isMissing()) {
        whileMissing(node, now);
      } else if (node.activity().gap().isPresent()) {
        afterGap(node, node.activity().gap().get(), now);
      }
    }
    pauses.evaluate(absences, now);
    absences.entrySet().removeIf(each -> isOver(each.getKey(), each.getValue(), now));
  }

  /**
   * Returns true if an absence need not be tracked any longer. Ends its finding if the node left or
   * was removed.
   */
  private boolean isOver(Node node, Absence absence, long now) {
    if (!node.isRetired() && (node.state().isMissing() || absence.gap != null)) {
      return !node.state().isMissing() && node.activity().gap().isEmpty();
    }
    if (absence.isReported && !absence.isConcluded) {
      long at = node.activity().spanTime(now);
      if (node.isRetired()
          && !nodes.contains(node.mesh(), node.name())
          && !node.isReplacedPlaceholder()) {
        reporter.abandon(absence.findingKey, at);
      } else {
        reporter.end(absence.findingKey, at);
      }
    }
    return true;
  }

  private void onRestart(Restart restart, long now) {
    Node node = restart.node();
    Absence absence = absences.get(node);
    boolean isOfAbsence =
        absence != null
            && (absence.gap == null || Math.abs(absence.since - restart.from()) < SECOND);
    boolean wasReported = isOfAbsence && absence.isReported;
    if (restart.kind() == Restart.Kind.ROLLOUT && wasReported) {
      reporter.withdraw(absence.findingKey, absence.since);
    } else {
      crashes.add(
          restart,
          wasReported ? absence.since : restart.from(),
          isOfAbsence && absence.isConfirmedByPeer,
          now);
    }
    // The new process explains the gap.
    Optional<Gap> gap =
        node.activity()
            .gap()
            .filter(each -> isOfAbsence || Math.abs(each.from() - restart.from()) < SECOND);
    if (gap.isPresent()) {
      Absence explained = new Absence(node, restart.from());
      explained.gap = gap.get();
      explained.isConcluded = true;
      explained.isFinal = true;
      absences.put(node, explained);
    } else if (isOfAbsence) {
      absences.remove(node);
    }
  }

  private void whileMissing(Node node, long now) {
    Absence absence = absences.get(node);
    if (absence == null || absence.gap != null) {
      absence = begin(node);
    }
    Map<Node, ContactFailure> failures = node.failuresSinceSeen();
    boolean hasFailed = node.hasFailed(now);
    if (hasFailed) {
      absence.kind = KILL;
    } else if (absence.kind.equals(SILENT)) {
      absence.kind = kindBy(failures.values());
    }
    absence.isReported = true;
    absence.isConfirmedByPeer = node.state() == NodeState.DOWN;
    List<SpanRef> evidence = new ArrayList<>();
    failures.values().forEach(each -> evidence.add(each.span()));
    node.unansweredCall(now).filter(any -> failures.isEmpty()).ifPresent(evidence::add);
    evidence.addAll(absence.evidence);
    boolean isCorroborated =
        absence.isConfirmedByPeer
            && (node.activity().hasBaseline()
                || failures.size() > 1
                || failures.values().stream().anyMatch(ContactFailure::isFromFailureDetector));
    if (node.lastSpan().isEmpty() && failures.isEmpty()) {
      reporter.keep(absence.findingKey, now); // restored from an earlier run, with no new evidence
      return;
    }
    reporter.report(
        new Detection(
            absence.as(absence.kind),
            hasFailed
                ? Confidence.CERTAIN
                : isCorroborated ? Confidence.VERY_LIKELY : Confidence.LIKELY,
            absence.since,
            node.activity().spanTime(now),
            hasFailed
                ? Sentence.ENDED_WITH_ERROR.with(node)
                : statement(node, absence, failures.keySet()),
            evidence),
        now);
  }

  private Absence begin(Node node) {
    // The finding of an earlier crash or freeze may still be open for alerting.
    reporter.expire(node.findingKey(SILENT));
    long lastSeenAt = node.activity().lastSeenAt();
    // A member of an idle cluster may have sent its last span hours before it was lost.
    long since =
        node.failuresSinceSeen().values().stream()
            .mapToLong(ContactFailure::at)
            .filter(at -> !node.activity().hasBaseline() || at - lastSeenAt > MINUTE)
            .min()
            .orElse(lastSeenAt);
    Absence absence = new Absence(node, node.activity().spanTime(since));
    node.lastSpan().ifPresent(absence.evidence::add);
    Absence earlier = absences.put(node, absence);
    if (earlier != null
        && earlier.isOneOperation
        && Math.abs(absence.since - earlier.gap.until()) < SECOND) {
      absence.followsOperation = true;
      reporter.withdraw(earlier.findingKey, earlier.since);
    }
    return absence;
  }

  private static String kindBy(Collection<ContactFailure> failures) {
    return failures.stream()
        .filter(each -> each.cause() != ContactFailure.Cause.UNKNOWN)
        .min(Comparator.comparingLong(ContactFailure::at))
        .map(first -> first.cause() == ContactFailure.Cause.CLOSED ? KILL : PAUSE)
        .orElse(SILENT);
  }

  private static Statement statement(Node node, Absence absence, Set<Node> observers) {
    if (observers.isEmpty() && !absence.isConfirmedByPeer && !node.hasPeers()) {
      return Sentence.SILENT_ALONE.with(node);
    }
    if (observers.isEmpty()) {
      return (absence.isConfirmedByPeer ? Sentence.SILENT_AND_CALLS_FAIL : Sentence.SILENT)
          .with(node);
    }
    Sentence sentence =
        switch (absence.kind) {
          case KILL -> Sentence.DOWN;
          case PAUSE -> Sentence.FROZEN;
          default -> Sentence.SILENT_AND_UNREACHABLE;
        };
    return sentence.with(node, observers);
  }

  private void afterGap(Node node, Gap gap, long now) {
    Absence absence = absences.get(node);
    if (absence != null && absence.gap == null) {
      absence.gap = gap;
    } else if (absence == null || (absence.gap.from() != gap.from() && absence.isConcluded)) {
      absence = new Absence(node, gap.from());
      absence.gap = gap;
      absences.put(node, absence);
    }
    returns.explain(node, absence, now);
  }
}
