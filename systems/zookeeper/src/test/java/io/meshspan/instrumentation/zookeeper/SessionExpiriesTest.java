package io.meshspan.instrumentation.zookeeper;

import static io.meshspan.instrumentation.zookeeper.SimulatedServer.zxid;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SessionExpiriesTest {
  private static final int CLOSE_SESSION = -11;

  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;
  private final SessionExpiries expiries = server.hooks.expiries;

  @BeforeEach
  void lead() {
    server.lead(5);
  }

  private void proposeClose(long zxid, int cxid) {
    expiries.onProposing(
        server.header(zxid).with(ZkAccessors.TYPE, CLOSE_SESSION).with(ZkAccessors.CXID, cxid));
  }

  private void expire(long zxid) {
    expiries.onExpiring();
    proposeClose(zxid, 0);
  }

  private List<String> counts() {
    node.run(2);
    return node.values("raft.session_expiry", "raft.sessions.count");
  }

  @Test
  void manyExpiriesAreOneSpanOnceTheyAreCommitted() {
    IntStream.rangeClosed(1, 1000).forEach(i -> expire(zxid(5, i)));
    assertThat(counts()).isEmpty();

    IntStream.rangeClosed(1, 1000).forEach(i -> expiries.onCommitted(zxid(5, i)));
    assertThat(counts()).containsExactly("1000");
  }

  @Test
  void aSessionThatItsClientClosesHasNotExpired() {
    proposeClose(zxid(5, 1), 0);
    expiries.onExpiring();
    proposeClose(zxid(5, 2), 17);
    expiries.onProposing(server.header(zxid(5, 3)).with(ZkAccessors.CXID, 0));
    IntStream.rangeClosed(1, 3).forEach(i -> expiries.onCommitted(zxid(5, i)));
    assertThat(counts()).isEmpty();

    proposeClose(zxid(5, 4), 0);
    expiries.onCommitted(zxid(5, 4));
    assertThat(counts()).containsExactly("1");
  }

  @Test
  void theExpiriesOfADeposedLeaderDoNotCountWhenItLeadsAgain() {
    expire(zxid(5, 1));
    expiries.onExpiring();
    server.startElection();
    server.lead(6);
    proposeClose(zxid(6, 1), 0);
    expiries.onCommitted(zxid(6, 1));

    assertThat(counts()).isEmpty();
  }
}
