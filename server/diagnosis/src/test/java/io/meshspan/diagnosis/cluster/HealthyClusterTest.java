package io.meshspan.diagnosis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class HealthyClusterTest {
  private static void assertQuiet(Cluster cluster) {
    assertThat(cluster.findings.values())
        .map(
            each ->
                each.report().confidence()
                    + " "
                    + FindingJson.time(each.report().since())
                    + " "
                    + each.report().sentence())
        .hasSizeLessThanOrEqualTo(5)
        .allMatch(each -> each.startsWith("LIKELY") || each.startsWith("POSSIBLE"));
    assertThat(cluster.diagnosis.coverage(0).rules()).allMatch(rule -> rule.failures() == 0);
  }

  @Test
  @Tag("soak")
  void aDayWakesNobody() {
    Cluster cluster = new Cluster(7);

    cluster.run(24 * 3_600);

    System.out.printf(
        "A healthy day: %,d spans, %d findings%n", cluster.spans, cluster.findings.size());
    assertQuiet(cluster);
  }

  @Test
  @Tag("slow")
  void anHourWakesNobodyAndASlowPodInItIsFound() {
    Cluster cluster = new Cluster(12);
    cluster.run(3_600);
    assertQuiet(cluster);

    Workloads busiest = cluster.services.get(0);
    busiest.hold(3);
    cluster.run(180);
    Pod pod = busiest.pick().orElseThrow();
    pod.slowdown = 300;
    cluster.run(90);

    assertThat(cluster.findings.values())
        .filteredOn(Finding::isOpen)
        .extracting(each -> each.report().kind() + " " + each.report().subjectTexts())
        .containsExactly(
            "slow-replica [service0 " + pod.name.substring(pod.name.length() - 5) + "]");
  }
}
