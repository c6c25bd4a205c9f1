package io.meshspan.instrumentation.zookeeper;

import static io.meshspan.instrumentation.common.server.SpanReporter.ROUND;
import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.zookeeper.LinkStateMachine.ElectionConnection;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.Need;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.QuorumConnection;
import io.meshspan.instrumentation.zookeeper.LinkStateMachine.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkStateMachineTest {
  private static final QuorumConnection ANSWERING = new QuorumConnection(true, 2 * SECOND);
  private static final QuorumConnection SILENT = new QuorumConnection(false, 2 * SECOND);

  private final LinkStateMachine link = new LinkStateMachine();

  @Test
  void silenceOnAnOpenConnectionIsATimeoutUntilAPacketArrives() {
    connected(1, ANSWERING);

    assertThat(connected(4, SILENT)).containsExactly(State.UP, State.UP, State.UP, State.TIMED_OUT);
    assertThat(connected(1, ANSWERING)).containsExactly(State.UP);
  }

  @Test
  void silenceIsNoTimeoutWhileNoPacketIsExpected() {
    assertThat(connected(100, new QuorumConnection(false, QuorumConnection.NO_TIMEOUT)))
        .containsOnly(State.UP);
  }

  @Test
  void aServerThatWasPausedDoesNotBlameItsPeer() {
    connected(1, ANSWERING);

    link.connected(SILENT, 15 * SECOND);

    assertThat(link.state()).isEqualTo(State.UP);
    assertThat(disconnected(20, Need.VOTE, ElectionConnection.IDLE)).containsOnly(State.UNUSED);
  }

  @Test
  void theEndOfBothConnectionsIsAClosedLinkForAsLongAsThePeerIsNeeded() {
    connected(1, ANSWERING);

    assertThat(disconnected(2, Need.CONNECTION, ElectionConnection.ABSENT)).endsWith(State.CLOSED);
    assertThat(disconnected(100, Need.CONNECTION, ElectionConnection.ABSENT))
        .containsOnly(State.CLOSED);
    assertThat(disconnected(1, Need.NOTHING, ElectionConnection.ABSENT))
        .containsExactly(State.UNUSED);
  }

  @Test
  void aFollowerReportsItsDeadLeaderThoughItHasANewOne() {
    connected(1, ANSWERING);

    assertThat(disconnected(7, Need.NOTHING, ElectionConnection.ABSENT))
        .contains(State.CLOSED)
        .endsWith(State.UNUSED);
  }

  @Test
  void aServerThatWasNeverReachedIsNotReported() {
    assertThat(disconnected(100, Need.CONNECTION, ElectionConnection.ABSENT))
        .containsOnly(State.UNUSED);
  }

  @Test
  void aReplacedElectionConnectionIsNoClosedLink() {
    disconnected(1, Need.VOTE, ElectionConnection.IDLE);

    assertThat(disconnected(1, Need.VOTE, ElectionConnection.ABSENT)).containsOnly(State.UNUSED);
    assertThat(disconnected(1, Need.VOTE, ElectionConnection.IDLE)).containsOnly(State.UNUSED);
    assertThat(disconnected(1, Need.VOTE, ElectionConnection.ABSENT)).containsOnly(State.UNUSED);
  }

  @Test
  void connectionsThatAReconfigurationEndsAreNoClosedLink() {
    connected(1, ANSWERING);

    assertThat(disconnected(10, Need.CONNECTION, ElectionConnection.UNKNOWN))
        .containsOnly(State.UNUSED);
    assertThat(disconnected(2, Need.CONNECTION, ElectionConnection.ABSENT)).endsWith(State.CLOSED);
  }

  @Test
  void onlyAVoteShowsThatADeadServerIsBack() {
    connected(1, ANSWERING);
    disconnected(2, Need.VOTE, ElectionConnection.ABSENT);

    assertThat(disconnected(10, Need.VOTE, ElectionConnection.IDLE)).containsOnly(State.CLOSED);
    assertThat(disconnected(1, Need.VOTE, ElectionConnection.ACTIVE)).containsOnly(State.UNUSED);
  }

  @Test
  void aTimeoutStaysOneAfterZooKeeperHasClosedTheConnections() {
    timeOut();

    assertThat(disconnected(100, Need.VOTE, ElectionConnection.ABSENT))
        .containsOnly(State.TIMED_OUT);
  }

  @Test
  void aTimeoutLastsWhileVotesPassButTheLogDoesNot() {
    timeOut();

    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(disconnected(2, Need.VOTE, ElectionConnection.ACTIVE))
          .containsOnly(State.TIMED_OUT);
      assertThat(disconnected(20, Need.CONNECTION, ElectionConnection.IDLE))
          .containsOnly(State.TIMED_OUT);
    }
  }

  @Test
  void aTimeoutEndsWhenThePeerVotesThoughNoMajorityForms() {
    timeOut();

    disconnected(1, Need.VOTE, ElectionConnection.ACTIVE);

    assertThat(disconnected(10, Need.VOTE, ElectionConnection.IDLE)).endsWith(State.UNUSED);
  }

  private void timeOut() {
    connected(1, ANSWERING);
    connected(4, SILENT);
  }

  private List<State> connected(int rounds, QuorumConnection quorum) {
    return statesAfter(rounds, () -> link.connected(quorum, ROUND));
  }

  private List<State> disconnected(int rounds, Need need, ElectionConnection election) {
    return statesAfter(rounds, () -> link.disconnected(need, election, ROUND));
  }

  private List<State> statesAfter(int rounds, Runnable round) {
    List<State> states = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      round.run();
      states.add(link.state());
    }
    return states;
  }
}
