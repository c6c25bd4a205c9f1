package io.meshspan.diagnosis.installation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CassandraRingTest {
  private static Installation runAround(int second) {
    Installation installation = new Installation(second - 70, new CassandraRing(12));
    installation.runUntil(second + 100);
    return installation;
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        CassandraRing.BATCH,
        RingMaintenance.JOIN,
        RingMaintenance.SCHEMA_CHANGE,
        RingMaintenance.UPGRADE,
        RingMaintenance.DECOMMISSION + RingMaintenance.STREAMING
      })
  void jobsAndMaintenanceFireNoAlert(int second) {
    assertThat(runAround(second).falseAlerts()).isEmpty();
  }

  @Test
  void eachPlantedFaultIsNamed() {
    for (Part.Fault fault : new CassandraRing(12).faults()) {
      Installation installation = runAround(fault.from());

      assertThat(installation.delayOf(fault)).as(fault.kind()).isPresent();
      assertThat(installation.falseAlerts()).isEmpty();
    }
  }
}
