package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.Launch;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether an alert about JVM diagnostics has ended. The agent reports a fault only while it
 * lasts. So the proof is that the same node, or its successor, has reported for a while without it.
 */
record AlertVerifier(EvidenceIndex index, Nodes nodes, Reporter reporter) {
  /** Longer than the agent's slowest period of a minute, so that a steady fault does not flap. */
  private static final long QUIET = 70 * SECOND;

  /** Weak signs are reported until their next reading is overdue, so they need less. */
  private static final long AFTER_SIGNS = 30 * SECOND;

  /** The agent repeats settings and old information this rarely. Kubernetes restarts as slowly. */
  private static final long SLOW_PERIOD = 6 * MINUTE;

  static final Set<String> KINDS =
      Set.of(
          KindNames.FAILED_START,
          KindNames.RESTART_LOOP,
          KindNames.DEADLOCK,
          KindNames.HUNG_DISK,
          KindNames.EXHAUSTED_RESOURCE,
          KindNames.STUCK_THREADS,
          KindNames.DEAD_THREAD,
          KindNames.NEW_MESSAGE,
          KindNames.SCARCE_RESOURCE,
          KindNames.REPEATED_ERRORS,
          KindNames.BLOCKED_THREADS,
          KindNames.IMPAIRED_WORK,
          KindNames.LESS_WORK,
          KindNames.ABANDONED_REQUESTS,
          KindNames.DEGRADED_SERVER,
          KindNames.FAILED_COMPONENT,
          KindNames.UNUSUAL_COUNTER,
          KindNames.DIFFERENT_SETTING);

  /** Answers for all open alerts, and tells each node which of them its evidence would confirm. */
  void verify(long now) {
    index.services().forEach(it -> it.nodes().forEach(node -> node.alerts.clear()));
    for (FindingReport alert : reporter.open(KINDS::contains)) {
      if (!alert.isHint()) {
        reporter.answer(alert.findingKey(), healthOf(alert, now), now);
      }
    }
  }

  /** A node that was removed does not count if another one shows that their fault is over. */
  Health healthOf(FindingReport alert, long now) {
    List<Symptom> symptoms = symptomsOf(alert);
    List<Health> parts =
        symptoms.stream().map(it -> healthOf(alert, it, QUIET + Launch.STARTING, now)).toList();
    if (index.services().stream().anyMatch(it -> it.isReporting(alert.findingKey(), now))) {
      return Health.UNKNOWN; // the reports answer
    }
    return Health.ofAll(
        !is(alert, KindNames.FAILED_START)
                && parts.stream().anyMatch(it -> it.answer() == Health.Answer.RECOVERED)
            ? parts.stream().filter(it -> !it.equals(Health.GONE))
            : symptoms.stream().map(it -> healthOf(alert, it, SLOW_PERIOD, now)));
  }

  /** A finding of an earlier release has no criteria, and takes its nodes' word from its start. */
  private List<Symptom> symptomsOf(FindingReport alert) {
    if (!alert.criteria().isEmpty()) {
      return alert.criteria().stream().flatMap(it -> Symptom.of(it).stream()).toList();
    }
    return alert
        .nodes()
        .map(
            name -> {
              String service =
                  nodes.named(alert.mesh(), name).map(it -> it.service().name()).orElse("");
              service = service.isEmpty() ? name.split(" ", 2)[0] : service;
              return new Symptom(name, "", service, alert.since(), Double.NaN, 0, false, false);
            })
        .toList();
  }

  /** A node that has left is waited for until {@code patience} after its symptom. */
  private Health healthOf(FindingReport alert, Symptom symptom, long patience, long now) {
    if (reporter.settings().ignoresService(symptom.service())) {
      return Health.GONE;
    }
    List<NodeEvidence> all = candidatesOf(alert, symptom);
    List<NodeEvidence> running = all.stream().filter(it -> it.isObserving(now)).toList();
    List<NodeEvidence> observers = observersOf(alert, symptom, running);
    // The evidence of a process that has ended still belongs to the alert.
    Stream.concat(observers.stream(), observersOf(alert, symptom, all).stream())
        .forEach(it -> it.alerts.add(alert.findingKey(), symptom));
    if (observers.stream().anyMatch(it -> it.hasYoung(symptom.id(), now))) {
      return Health.UNKNOWN; // it is back, and too young to be judged
    } else if (is(alert, KindNames.REPEATED_ERRORS)
        && observers.stream().anyMatch(it -> it.service().isDown())) {
      return Health.FAULTY; // errors end when clients stop trying
    }
    for (NodeEvidence each : observers) {
      if (showsRecovery(each, alert, symptom)) {
        all.forEach(it -> it.forgetExit(symptom));
        return Health.recovered(each.observedAt());
      }
    }
    boolean isOverdue = running.stream().anyMatch(it -> it.time(now) > symptom.lastAt() + patience);
    Health ofLeft = isOverdue ? Health.GONE : Health.UNKNOWN;
    if (!observers.isEmpty()) {
      return Health.UNKNOWN;
    } else if (!symptom.hasRun()) {
      return isOfMember(alert, symptom) ? Health.UNKNOWN : ofLeft;
    }
    boolean isKnown = all.stream().anyMatch(it -> it.isNamed(symptom.node()));
    Health health =
        nodes.healthOf(
            alert.mesh(),
            symptom.node(),
            it -> it.state() == NodeState.LEFT ? ofLeft : Health.UNKNOWN);
    return isKnown && health.equals(Health.GONE) ? ofLeft : health;
  }

  /** A start may fail before its cluster is known. A client may belong to another mesh. */
  private List<NodeEvidence> candidatesOf(FindingReport alert, Symptom symptom) {
    return index.services().stream()
        .filter(it -> it.name().equals(symptom.service()))
        .flatMap(it -> it.nodes().stream())
        .filter(
            it ->
                it.service().mesh().equals(alert.mesh())
                    || (symptom.id().startsWith(Symptom.TCP) && it.isNamed(symptom.node()))
                    || (!symptom.hasRun()
                        && it.startedAt() > symptom.lastAt()
                        && Launch.mayJoin(alert.mesh(), symptom.service(), it.service().mesh())))
        .toList();
  }

  /** The node itself, or else the new replicas that may have taken its place. */
  private List<NodeEvidence> observersOf(
      FindingReport alert, Symptom symptom, List<NodeEvidence> running) {
    List<NodeEvidence> own = running.stream().filter(it -> it.isNamed(symptom.node())).toList();
    // A deployment starts a replica before it stops one. That says nothing of a later failed start.
    long from =
        is(alert, KindNames.FAILED_START)
            ? symptom.lastAt() - 2 * SECOND
            : Math.max(alert.since(), symptom.lastAt() - SLOW_PERIOD);
    // A replica that is only silent may come back with its fault.
    boolean mayReturn =
        !is(alert, KindNames.FAILED_START)
            && nodes
                .named(alert.mesh(), symptom.node())
                .filter(it -> it.state() != NodeState.LEFT)
                .isPresent();
    return !own.isEmpty() || mayReturn || isOfMember(alert, symptom)
        ? own
        : running.stream().filter(it -> it.firstStartedAt() > from).toList();
  }

  private boolean isOfMember(FindingReport alert, Symptom symptom) {
    return (alert.subjects().get(0) instanceof Subject.OfNode node
            && node.name().equals(symptom.node()))
        ? node.isMember()
        : nodes.hasMembers(alert.mesh(), symptom.service());
  }

  private static boolean showsRecovery(NodeEvidence node, FindingReport alert, Symptom symptom) {
    long time = node.time(node.observedAt());
    long uptime = time - node.startedAt();
    boolean isSameProcess = node.startedAt() < symptom.lastAt();
    boolean isOfKindShown =
        switch (alert.kind()) {
          case KindNames.FAILED_START, KindNames.RESTART_LOOP -> uptime > symptom.level();
          case KindNames.EXHAUSTED_RESOURCE -> !node.shortages.hasFullResource(time);
          case KindNames.DEAD_THREAD -> !isSameProcess;
          case KindNames.NEW_MESSAGE, KindNames.DIFFERENT_SETTING ->
              !isSameProcess || node.watchedFor() > Math.min(SLOW_PERIOD, time - symptom.lastAt());
          case KindNames.IMPAIRED_WORK, KindNames.LESS_WORK ->
              node.work.stream()
                  .filter(it -> it.attribute.equals(symptom.id()))
                  .allMatch(it -> it.isMeasuredAfter(symptom.lastAt() + AFTER_SIGNS));
          default ->
              !symptom.id().startsWith(Symptom.TCP) || time > node.shortages.tcpUnwatchedAt + QUIET;
        };
    return isOfKindShown
        && !isBlind(node, symptom)
        && (!symptom.needsRequests() || node.hasServedAfter(symptom.lastAt() + 10 * SECOND))
        && time > symptom.lastAt() + (is(alert, KindNames.IMPAIRED_WORK) ? AFTER_SIGNS : QUIET)
        && uptime > Launch.STARTING + QUIET
        && node.steadyFor() > QUIET;
  }

  /** A new process ignores an address that it has never reached, and its clients' first errors. */
  private static boolean isBlind(NodeEvidence node, Symptom symptom) {
    return node.startedAt() > symptom.lastAt()
        && (symptom.id().startsWith(Symptom.TCP)
            ? symptom.level() == Symptom.OF_NETWORK
            : symptom.id().matches("counter .* client .*"));
  }

  private static boolean is(FindingReport alert, String kind) {
    return alert.kind().equals(kind);
  }
}
