package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class HealthyClusterTest {
  @Test
  @Tag("soak")
  void aDayWakesNobody() {
    Installation installation = new Installation(7 * HOUR, new ServiceCluster(200));

    installation.runUntil(DAY + 7 * HOUR);

    System.out.printf(
        "A healthy day: %,d spans, hints: %s%n", installation.spans(), installation.hints());
    assertThat(installation.falseAlerts()).isEmpty();
  }

  @Test
  void anHourWakesNobodyAndASlowPodInItIsFound() {
    ServiceCluster cluster = new ServiceCluster(200);
    Installation installation = new Installation(12 * HOUR, cluster);
    installation.runUntil(13 * HOUR);
    cluster.holdBusiestService();
    installation.runUntil(13 * HOUR + 180);

    Part.Fault slowPod = cluster.slowDownPod();
    installation.runUntil(13 * HOUR + 270);

    assertThat(installation.falseAlerts()).isEmpty();
    assertThat(installation.hints().values().stream().mapToInt(each -> each).sum())
        .isLessThanOrEqualTo(5);
    assertThat(installation.delayOf(slowPod)).isPresent();
  }

  @Test
  void jobsWithoutLabelsMayEndInASmallCluster() {
    Installation installation = new Installation(0, new ServiceCluster(10));

    installation.runUntil(500);

    assertThat(installation.spans()).isPositive();
    assertThat(installation.falseAlerts()).isEmpty();
  }

  @Test
  void cronPodsThatLoopAndANightlyExportWakeNobody() {
    Installation installation = new Installation(0, new ServiceCluster(80));

    installation.runUntil(3 * HOUR);

    assertThat(installation.falseAlerts()).isEmpty();
  }

  @Test
  void thePlantedFaultIsNamed() {
    ServiceCluster cluster = new ServiceCluster(80);
    Part.Fault fault = cluster.faults().get(0);
    Installation installation = new Installation(fault.from() - 300, cluster);

    installation.runUntil(fault.until() + 120);

    assertThat(installation.falseAlerts()).isEmpty();
    assertThat(installation.delayOf(fault).orElseThrow()).isLessThan(30);
  }
}
