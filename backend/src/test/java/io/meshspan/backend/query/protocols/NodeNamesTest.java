package io.meshspan.backend.query.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.ServiceInstance;
import org.junit.jupiter.api.Test;

final class NodeNamesTest {
  private final NodeNames names = new NodeNames();
  private final ServiceInstance replica = new ServiceInstance("carts", "n2", "n2", "");

  @Test
  void aSpanWithTheServiceNameAsNodeIdBelongsToItsReplica() {
    assertThat(names.name(replica, "carts")).isEqualTo("carts n2");
    assertThat(names.name(replica, "")).isEqualTo("carts n2");
    assertThat(names.name(replica, "oslo")).isEqualTo("oslo");
  }

  @Test
  void aProcessWhoseSpansNameOneNodeIsThatNode() {
    ServiceInstance simulator = new ServiceInstance("carts", "n3", "n3", "");
    names.addNode(replica, "carts");
    names.addNode(replica, "oslo");
    names.addNode(simulator, "lima");
    names.addNode(simulator, "riga");
    names.addNode(simulator, "lima");

    assertThat(names.name(replica, "")).isEqualTo("oslo");
    assertThat(names.name(simulator, "")).isEqualTo("carts n3");
  }
}
