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
}
