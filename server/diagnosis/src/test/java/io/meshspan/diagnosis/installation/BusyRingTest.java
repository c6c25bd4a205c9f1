package io.meshspan.diagnosis.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.installation.BusyRing.Load;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BusyRingTest {
  static Stream<Load> loads() {
    return Stream.of(
        new Load(3, 3, 1, 4, 0.3),
        new Load(12, 12, 6, 10, 0.3),
        new Load(12, 12, 2, 10, 0.3),
        new Load(9, 9, 1, 3, 0.5),
        new Load(24, 3, 2, 40, 0.15));
  }

  private static void assertOnlyFaultsAlert(BusyRing ring, int seconds) {
    Installation installation = new Installation(0, ring);
    installation.runUntil(BusyRing.FAULT_AT + seconds);
    assertThat(installation.falseAlerts()).isEmpty();
    assertThat(ring.faults()).allMatch(fault -> installation.delayOf(fault).isPresent());
  }

  @ParameterizedTest
  @MethodSource("loads")
  void equalNodesAreNotSlow(Load load) {
    assertOnlyFaultsAlert(new BusyRing(2, load), 60);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aSlowNodeIsNamed(Load load) {
    assertOnlyFaultsAlert(new BusyRing(1, load).withSlowNodes(List.of(1), 3), 10);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aSlowLinkIsNamed(Load load) {
    assertOnlyFaultsAlert(new BusyRing(1, load).withSlowLink(3), 10);
  }

  @Test
  void aSlowNodeIsNamedAlthoughEachPeerRarelyAsksIt() {
    BusyRing ring = new BusyRing(1, new Load(48, 48, 24, 10, 0.3));
    assertOnlyFaultsAlert(ring.withSlowNodes(List.of(7), 1), 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void eachNodeOfASlowRackIsNamed(int reach) {
    BusyRing ring = new BusyRing(1, new Load(12, 12, reach, 500, 0.003));
    assertOnlyFaultsAlert(ring.withSlowNodes(List.of(0, 3, 6, 9), 0.3), 10);
  }
}
