package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.finding.Report;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.ServiceProcess;
import io.meshspan.diagnosis.requests.graph.TracedService;
import io.meshspan.diagnosis.verdict.Reporter;
import java.util.Optional;
import java.util.stream.Stream;

/** Relates the faults of services to what other rules find about their replicas. */
final class ReplicaFindings {
  static final String SLOW = "slow-replica";

  private static final int MAX_REPLICAS = 50;

  private final Reporter reporter;

  ReplicaFindings(Reporter reporter) {
    this.reporter = reporter;
  }

  /** A finding about one of the culprit's replicas that explains a fault, such as a crash. */
  Optional<Topic> causeOf(Fault fault) {
    return causesOf(fault).findFirst();
  }

  /** Returns the open {@code slow-replica} finding that describes this fault more precisely. */
  Optional<Topic> sameAs(Fault fault) {
    return fault.kind != FaultKind.SLOW_SERVICE || reporter.isOpen(fault.topic())
        ? Optional.empty()
        : causesOf(fault)
            .filter(each -> each.kind().equals(SLOW) && reporter.isOpen(each))
            .findFirst();
  }

  /**
   * Includes ended findings that began with the fault, because a freeze is detected only after it
   * ends.
   */
  private Stream<Topic> causesOf(Fault fault) {
    return replicas(fault.culprit)
        .flatMap(node -> reporter.latestCausesOf(fault.kind.label(), node))
        .filter(each -> Causes.fitsInTime(each.since(), fault.since))
        .filter(
            each -> reporter.isOpen(each.topic()) || Causes.fitsInTime(fault.since, each.since()))
        .map(Report::topic);
  }

  /**
   * Links slow replicas of affected services to the fault. A replica is also slow if only it waits
   * for the faulty component.
   */
  void explainSlowOnes(Fault fault, Impact impact, Topic topic) {
    impact.reached().stream()
        .filter(each -> !each.equals(fault.culprit))
        .flatMap(ReplicaFindings::replicas)
        .flatMap(node -> reporter.find(node.topic(SLOW)).stream())
        .filter(each -> Causes.fitsInTime(fault.since, each.since()))
        .forEach(each -> reporter.explain(each.topic(), topic));
  }

  private static Stream<Node> replicas(Component component) {
    return component instanceof TracedService service
        ? service.processes().stream().map(ServiceProcess::node).distinct().limit(MAX_REPLICAS)
        : Stream.empty();
  }
}
