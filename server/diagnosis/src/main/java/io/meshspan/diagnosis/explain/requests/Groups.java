package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.FeatureComparison;
import io.meshspan.diagnosis.detect.requests.graph.Signal;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Names the group of requests or the deployment that a fault is limited to. */
final class Groups {
  /** A fault follows its deployment within the new version's warm-up and the first requests. */
  private static final long AFTER_DEPLOYMENT = 2 * MINUTE;

  /** A replica, version or attribute is the culprit if it has this share of the bad requests. */
  static final double NEARLY_ALL = 0.9;

  private Groups() {}

  /** Names the version, replica, zone, tenant, client or route that has the bad requests. */
  static Optional<Statement> oneGroup(ServiceFault fault, String sentence) {
    for (Signal signal : fault.signals) {
      for (FeatureComparison.Feature each :
          signal.comparison().map(FeatureComparison::distinguishing).orElse(List.of())) {
        double share = (double) each.bad() / signal.comparison().orElseThrow().bad();
        boolean isOfAll =
            fault.signals.stream().allMatch(other -> other.service.equals(signal.service));
        boolean isNamed =
            each.key().equals(FeatureComparison.OPERATION)
                && (sentence.contains(each.value()) || signal.edge != null);
        if (share >= NEARLY_ALL && isOfAll && !isNamed) {
          return Optional.of(
              Cause.ONE_GROUP.with(
                  groupOf(each, signal.service, fault),
                  Texts.percent(share),
                  fault.isSlowness() ? "slow" : "failed",
                  sentence));
        }
      }
    }
    return Optional.empty();
  }

  private static Object groupOf(
      FeatureComparison.Feature feature, TracedService service, ServiceFault fault) {
    String value = feature.value();
    return switch (feature.key()) {
      case FeatureComparison.REPLICA -> value;
      case FeatureComparison.OPERATION -> Texts.code(value);
      case FeatureComparison.VERSION ->
          Cause.VERSION.with(
              Texts.code(value),
              service.name(),
              sinceDeployment(service, fault)
                  .filter(any -> service.deployedVersion.equals(value))
                  .<Object>map(Cause.DEPLOYED_EARLIER::with)
                  .orElse(""));
      default -> Texts.code(feature.key() + "=" + value);
    };
  }

  /** Once all replicas run the new version, there is no old one to compare it with. */
  static Optional<Statement> afterDeployment(ServiceFault fault, String sentence) {
    return fault.faulty instanceof TracedService service
            && fault.edges().isEmpty()
            && service
                .activeProcesses()
                .allMatch(each -> each.version.equals(service.deployedVersion))
        ? sinceDeployment(service, fault)
            .map(
                time ->
                    Cause.AFTER_DEPLOYMENT.with(
                        Texts.code(service.deployedVersion), service.name(), time, sentence))
        : Optional.empty();
  }

  private static Optional<Duration> sinceDeployment(TracedService service, ServiceFault fault) {
    long time = fault.start() - service.deployedAt; // its first span to arrive may not be its first
    return Optional.of(Duration.ofNanos(Math.max(SECOND, time)))
        .filter(any -> time > -SECOND && time < AFTER_DEPLOYMENT);
  }
}
