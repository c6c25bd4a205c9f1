package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.detect.nodes.Absence.KILL;
import static io.meshspan.diagnosis.detect.nodes.Absence.PAUSE;
import static io.meshspan.diagnosis.detect.nodes.Absence.SILENT;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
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
import io.meshspan.diagnosis.topology.node.NodeActivity;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.Restart;
import io.meshspan.diagnosis.topology.node.Sender;
import io.meshspan.model.names.SpanNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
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
  private final Recurrences recurrences;
  private final CrashReporter crashes;
  private final GapClassifier returns;
  private final PauseReporter pauses;
  private final Map<Node, Absence> absences = new LinkedHashMap<>();

  /** The absent senders that have no node, while their findings are open. */
  private final Map<FindingKey, Sender> unreturned = new HashMap<>();

  public AbsenceRule(Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.recurrences = new Recurrences(reporter);
    this.crashes = new CrashReporter(reporter, recurrences);
    this.returns = new GapClassifier(reporter, recurrences);
    this.pauses = new PauseReporter(reporter, recurrences);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.MESH_NODE_START,
        (span, node, now) -> reporter.changed(node, Sentence.STARTED.with(node), span));
    spans.add(PauseReporter.SPAN, pauses::add);
    for (String name : List.of(PauseReporter.SPAN, SpanNames.RUNTIME_STATUS)) {
      spans.add(name, (span, node, now) -> node.onPausesMeasured());
    }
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
    recurrences.expire(now);
    for (Node node : nodes.withAnomalies()) {
      if (node.state().isMissing()) {
        whileMissing(node, now);
      } else if (node.activity().gap().isPresent()) {
        afterGap(node, node.activity().gap().get(), now);
      }
    }
    pauses.evaluate(absences, now);
    FindingKey.ABSENCE.forEach(kind -> reporter.verify(kind, open -> healthOf(open, now), now));
    absences.entrySet().removeIf(each -> isOver(each.getKey(), each.getValue()));
    unreturned.keySet().removeIf(key -> !reporter.isOpen(key));
    nodes.expected().unreturned().forEach(each -> unreturned.put(each.absence(), each));
  }

  private static boolean isOver(Node node, Absence absence) {
    return node.isRetired()
        || (!node.state().isMissing() && (absence.gap == null || node.activity().gap().isEmpty()));
  }

  /** Asks the node of the absence first: it may have got another name since. */
  private Health healthOf(FindingReport open, long now) {
    FindingKey key = open.findingKey().stable();
    boolean isSingle = !Recurrences.isSeries(open);
    for (Map.Entry<Node, Absence> each : absences.entrySet()) {
      Node node = each.getKey();
      Absence absence = each.getValue();
      if (absence.findingKey.equals(key)) {
        boolean isBackWithoutGap = node.isUp() && absence.gap == null;
        if (isSingle && (isBackWithoutGap || node.isReplacedPlaceholder())) {
          return Health.recovered(now, node.activity().spanTime(now));
        } else if (!node.isRetired()) {
          return healthOf(open, node, now);
        }
      }
    }
    if (isSingle && unreturned.containsKey(key) && unreturned.get(key).hasSuccessor()) {
      return Health.recovered(now);
    }
    return nodes.healthOf(
        open.mesh(), key.subjects().get(0).text(), node -> healthOf(open, node, now));
  }

  private Health healthOf(FindingReport open, Node node, long now) {
    NodeActivity activity = node.activity();
    if (node.state().isMissing()) {
      return Health.FAULTY;
    } else if (node.isReplaced()) {
      return Health.recovered(now, activity.spanTime(now));
    }
    Health unlessBack = node.isUp() ? Health.UNKNOWN : Health.GONE;
    if (Recurrences.isSeries(open)) {
      return node.isUp() ? recurrences.healthOf(open, node) : unlessBack;
    }
    // One span has ended the absence. The hold time only lets the alert be noticed.
    boolean hasSentSince =
        node.process() != null && activity.spanTime(activity.lastSeenAt()) > open.since();
    return hasSentSince || (node.isUp() && node.missingAt() != NEVER)
        ? Health.healthy(now)
        : unlessBack;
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
      absence = begin(node, now);
    }
    Map<Node, ContactFailure> failures = node.failures().sinceSeen();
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
    node.failures().unansweredCall(now).filter(any -> failures.isEmpty()).ifPresent(evidence::add);
    evidence.addAll(absence.evidence);
    boolean isCorroborated =
        absence.isConfirmedByPeer
            && (node.activity().hasBaseline()
                || failures.size() > 1
                || failures.values().stream().anyMatch(ContactFailure::isFromFailureDetector));
    if (node.lastSpan().isEmpty() && failures.isEmpty()) {
      return; // restored from an earlier run, with no new evidence
    }
    if (absence.kind.equals(SILENT)
        && reporter
            .find(absence.findingKey)
            .filter(open -> open.kind().equals(KILL) && Recurrences.isSeries(open))
            .isPresent()) {
      return; // "crash loop" says more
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

  private Absence begin(Node node, long now) {
    // The finding of an earlier crash or freeze may still be open for alerting. But a node that
    // only its peers name may be one that has expired, and was never back.
    if (node.process() != null) {
      recurrences.resolveIfSingle(node.findingKey(SILENT), now);
    }
    long lastSeenAt = node.activity().lastSeenAt();
    // A member of an idle cluster may have sent its last span hours before it was lost.
    long since =
        node.failures().sinceSeen().values().stream()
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
