package io.meshspan.instrumentation.common.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.mesh.LinkReason;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerLinksTest {
  private final SimulatedNode node = new SimulatedNode("db", "1");
  private final PeerLinks links = new PeerLinks(node.reporter());
  private final PeerConnection fetches = links.connection("2", "fetches");
  private final PeerConnection votes = links.connection("2", "votes");

  private List<String> changes() {
    return node.values("mesh.link_change", "mesh.peer.id", "mesh.link.state", "mesh.link.reason");
  }

  @Test
  void aLinkThatWorksIsReportedOnce() {
    node.run(30, fetches::answered);
    assertThat(changes()).containsExactly("db-2 up");
  }

  @Test
  void oneClosedConnectionIsNoFault() {
    node.run(2, fetches::answered);
    fetches.failed(LinkReason.CLOSED);
    node.run(2);
    node.run(2, fetches::answered);
    assertThat(changes()).containsExactly("db-2 up");
  }

  @Test
  void aLinkThatIsDownIsRepeatedUntilItIsUnused() {
    node.run(2, fetches::answered);
    node.run(12, () -> fetches.failed(LinkReason.REFUSED));
    node.run(20);
    assertThat(changes())
        .containsExactly("db-2 up", "db-2 down refused", "db-2 down refused", "db-2 unused");
  }

  @Test
  void aRequestTimesOutOnlyAfterTheTimeForWhichThePeerMayHoldIt() {
    node.run(1, fetches::answered);
    fetches.expect(5 * SpanReporter.SECOND);
    node.run(7);
    assertThat(changes()).containsExactly("db-2 up");
    node.run(1);
    assertThat(changes()).endsWith("db-2 down timed_out");
  }

  @Test
  void aSlowAnswerIsNoFaultWhileAnotherConnectionWorks() {
    fetches.expect(0);
    node.run(20, votes::answered);
    assertThat(changes()).containsExactly("db-2 up");
  }

  @Test
  void aNodeThatWasPausedDoesNotBlameItsPeers() {
    node.run(2, fetches::answered);
    fetches.expect(0);
    node.advanceMillis(15_000);
    votes.failed(LinkReason.TIMED_OUT);
    node.run(2.5);
    node.run(5, fetches::answered);
    assertThat(changes()).containsExactly("db-2 up");
  }
}
