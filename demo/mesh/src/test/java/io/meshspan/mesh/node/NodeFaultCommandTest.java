package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeFaultCommandTest {
  @Test
  void aFaultCommandIsParsed() {
    assertThat(NodeFaultCommand.parse("FAULT out-of-gas begin"))
        .hasValue(new NodeFaultCommand(NodeFault.OUT_OF_GAS, true, Duration.ZERO));
    assertThat(NodeFaultCommand.parse("FAULT revert begin by_ms=1500"))
        .hasValue(new NodeFaultCommand(NodeFault.REVERT, true, Duration.ofMillis(1500)));
    assertThat(NodeFaultCommand.parse("FAULT revert end"))
        .hasValue(new NodeFaultCommand(NodeFault.REVERT, false, Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "FAULT",
        "FAULT revert",
        "FAULT nothing-known begin",
        "FAULT REVERT begin",
        "FAULT revert begin by_ms=-1",
        "FAULT revert begin by_ms=9999999",
        "FAULT revert begin by_ms=1 and more",
        "FAULT revert end by_ms=1",
        "FAULT revert over"
      })
  void otherCommandsAndUnknownFaultsAreIgnored(String line) {
    assertThat(NodeFaultCommand.parse(line)).isEmpty();
  }

  @Test
  void aFaultIsActiveBetweenItsTwoCommands() {
    NodeFaults faults = new NodeFaults();
    faults.apply(NodeFaultCommand.parse("FAULT revert begin").orElseThrow());
    assertThat(faults.isOn(NodeFault.REVERT)).isTrue();
    assertThat(faults.isOn(NodeFault.OUT_OF_GAS)).isFalse();
    faults.apply(NodeFaultCommand.parse("FAULT revert end").orElseThrow());
    faults.apply(NodeFaultCommand.parse("FAULT revert end").orElseThrow());
    assertThat(faults.isOn(NodeFault.REVERT)).isFalse();
  }
}
