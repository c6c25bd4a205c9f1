package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeAddressTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "node-3.mesh.example; {server.address=\"node-3.mesh.example\", server.port=2552}",
        "10.0.0.7; {network.peer.address=\"10.0.0.7\", network.peer.port=2552,"
            + " server.address=\"10.0.0.7\", server.port=2552}",
        "[2001:db8::7]; {network.peer.address=\"2001:db8::7\", network.peer.port=2552,"
            + " server.address=\"2001:db8::7\", server.port=2552}"
      })
  void onlyAnIpAddressIsThatOfTheNetwork(String host, String attributes) {
    assertThat(NodeAddress.of(new Address("pekko", "mesh", host, 2552))).hasToString(attributes);
  }

  @Test
  void anAddressWithoutAHostIsOmitted() {
    assertThat(NodeAddress.of(new Address("pekko", "mesh")).isEmpty()).isTrue();
  }
}
