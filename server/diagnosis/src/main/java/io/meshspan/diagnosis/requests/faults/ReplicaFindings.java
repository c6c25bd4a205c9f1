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

  /** The open finding of a slow replica that is this fault, and says more about it. */
  Optional<Topic> sameAs(Fault fault) {
    return fault.kind != FaultKind.SLOW_SERVICE || reporter.isOpen(fault.topic())
        ? Optional.empty()
        : causesOf(fault)
            .filter(each -> each.kind().equals(SLOW) && reporter.isOpen(each))
            .findFirst();
  }

  /**
   * A freeze is known only once it is over. Findings that have ended must have begun with the
   * fault.
   */
  private Stream<Topic> causesOf(Fault fault) {
    return replicas(fault.culprit)
        .flatMap(node -> reporter.latestCausesOf(fault.kind.label(), node))
        .filter(each -> Causes.fitsInTime(each.since(), fault.since))
        .filter(
            each -> reporter.isOpen(each.topic()) || Causes.fitsInTime(fault.since, each.since()))
        .map(Report::topic);
  }

  /** A replica is also slow if it alone waits for something. */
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
