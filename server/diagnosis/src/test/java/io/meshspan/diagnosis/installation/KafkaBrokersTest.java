package io.meshspan.diagnosis.installation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class KafkaBrokersTest {
  private final KafkaBrokers brokers = new KafkaBrokers(30);

  @Test
  void theStartOfARollingUpgradeFiresNoAlert() {
    Installation installation = new Installation(KafkaBrokers.UPGRADE - 60, brokers);

    installation.runUntil(KafkaBrokers.UPGRADE + 130);
    assertThat(brokers.isUp(0)).isFalse();
    installation.runUntil(KafkaBrokers.UPGRADE + 320);

    assertThat(brokers.isUp(0)).isTrue();
    assertThat(installation.falseAlerts()).isEmpty();
  }

  @Test
  void eachPlantedFaultIsOneIncidentWithinSeconds() {
    for (Part.Fault fault : brokers.faults()) {
      Installation installation = new Installation(fault.from() - 60, brokers);

      installation.runUntil(fault.until() + 30);

      assertThat(installation.delayOf(fault).orElseThrow()).isLessThan(10);
      assertThat(installation.falseAlerts()).isEmpty();
    }
  }
}
