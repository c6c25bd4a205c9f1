package io.meshspan.mesh.identity.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.mesh.identity.service.IdentityFaultCommand.Flaw;
import io.meshspan.mesh.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityFaultCommandTest {
  @Test
  void aCommandNamesFaultAndNode() {
    assertThat(IdentityFaultCommand.parse("FAULT svid-expiry node-2 begin"))
        .hasValue(new IdentityFaultCommand(new NodeId(2), Flaw.EXPIRED, true));
    assertThat(IdentityFaultCommand.parse("FAULT untrusted-peer node-9 end"))
        .hasValue(new IdentityFaultCommand(new NodeId(9), Flaw.UNTRUSTED, false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "FAULT svid-expiry begin",
        "FAULT revert node-2 begin",
        "FAULT svid-expiry node-0 begin",
        "FAULT svid-expiry node-2 over"
      })
  void otherLinesAreIgnored(String line) {
    assertThat(IdentityFaultCommand.parse(line)).isEmpty();
  }
}
