package io.meshspan.instrumentation.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.replication.BrokerState;
import java.util.Collection;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BrokerRegistrationsTest {
  private final BrokerRegistrations states = new BrokerRegistrations();

  private Collection<BrokerState> changeTo(long epoch, boolean isFenced, boolean isShuttingDown) {
    return states
        .update(Map.of(2L, new BrokerRegistrations.Registration(epoch, isFenced, isShuttingDown)))
        .values();
  }

  @Test
  void anOrderlyRestartIsNeverFenced() {
    assertThat(changeTo(1, false, false)).isEmpty();
    assertThat(changeTo(1, false, true)).containsExactly(BrokerState.SHUTTING_DOWN);
    assertThat(changeTo(1, true, true)).containsExactly(BrokerState.STOPPED);
    assertThat(changeTo(9, true, false)).containsExactly(BrokerState.STARTING);
    assertThat(changeTo(9, true, false)).isEmpty();
    assertThat(changeTo(9, false, false)).containsExactly(BrokerState.ACTIVE);
  }

  @Test
  void aBrokerThatWasActiveIsFencedUntilItIsRemoved() {
    changeTo(1, false, false);
    assertThat(changeTo(1, true, false)).containsExactly(BrokerState.FENCED);
    assertThat(changeTo(1, true, false)).isEmpty();
    assertThat(states.fenced()).containsExactly(2L);
    assertThat(states.update(Map.of())).containsExactly(Map.entry(2L, BrokerState.UNREGISTERED));
    assertThat(states.fenced()).isEmpty();
  }

  @Test
  void aBrokerThatWasRetiredLongAgoIsNotCalledFenced() {
    changeTo(1, true, false);
    changeTo(1, true, false);
    assertThat(states.fenced()).isEmpty();
  }
}
