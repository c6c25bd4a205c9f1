package io.meshspan.instrumentation.zookeeper;

import static io.meshspan.instrumentation.common.server.Reporter.ROUND;
import static io.meshspan.instrumentation.common.server.Reporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.zookeeper.Link.Election;
import io.meshspan.instrumentation.zookeeper.Link.Need;
import io.meshspan.instrumentation.zookeeper.Link.Quorum;
import io.meshspan.instrumentation.zookeeper.Link.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkTest {
  private static final Quorum ANSWERING = new Quorum(true, 2 * SECOND);
  private static final Quorum SILENT = new Quorum(false, 2 * SECOND);

  private final Link link = new Link();

  @Test
  void silenceOnAnOpenConnectionIsATimeoutUntilAPacketArrives() {
    connected(1, ANSWERING);

    assertThat(connected(4, SILENT)).containsExactly(State.UP, State.UP, State.UP, State.TIMED_OUT);
    assertThat(connected(1, ANSWERING)).containsExactly(State.UP);
  }

  @Test
  void aPeerThatOwesNothingMayStaySilent() {
    assertThat(connected(100, new Quorum(false, Quorum.UNLIMITED))).containsOnly(State.UP);
  }

  @Test
  void aServerThatStoodStillDoesNotBlameItsPeer() {
    connected(1, ANSWERING);

    link.connected(SILENT, 15 * SECOND);

    assertThat(link.state()).isEqualTo(State.UP);
    assertThat(disconnected(20, Need.VOTE, Election.IDLE)).containsOnly(State.UNUSED);
  }

  @Test
  void theEndOfBothConnectionsIsAClosedLinkForAsLongAsThePeerIsNeeded() {
    connected(1, ANSWERING);

    assertThat(disconnected(2, Need.CONNECTION, Election.ABSENT)).endsWith(State.CLOSED);
    assertThat(disconnected(100, Need.CONNECTION, Election.ABSENT)).containsOnly(State.CLOSED);
    assertThat(disconnected(1, Need.NOTHING, Election.ABSENT)).containsExactly(State.UNUSED);
  }

  @Test
  void aFollowerReportsItsDeadLeaderThoughItHasANewOne() {
    connected(1, ANSWERING);

    assertThat(disconnected(7, Need.NOTHING, Election.ABSENT))
        .contains(State.CLOSED)
        .endsWith(State.UNUSED);
  }

  @Test
  void aServerThatWasNeverReachedIsNotReported() {
    assertThat(disconnected(100, Need.CONNECTION, Election.ABSENT)).containsOnly(State.UNUSED);
  }

  @Test
  void aReplacedElectionConnectionIsNoClosedLink() {
    disconnected(1, Need.VOTE, Election.IDLE);

    assertThat(disconnected(1, Need.VOTE, Election.ABSENT)).containsOnly(State.UNUSED);
    assertThat(disconnected(1, Need.VOTE, Election.IDLE)).containsOnly(State.UNUSED);
    assertThat(disconnected(1, Need.VOTE, Election.ABSENT)).containsOnly(State.UNUSED);
  }

  @Test
  void connectionsThatAReconfigurationEndsAreNoClosedLink() {
    connected(1, ANSWERING);

    assertThat(disconnected(10, Need.CONNECTION, Election.UNKNOWN)).containsOnly(State.UNUSED);
    assertThat(disconnected(2, Need.CONNECTION, Election.ABSENT)).endsWith(State.CLOSED);
  }

  @Test
  void onlyAVoteShowsThatADeadServerIsBack() {
    connected(1, ANSWERING);
    disconnected(2, Need.VOTE, Election.ABSENT);

    assertThat(disconnected(10, Need.VOTE, Election.IDLE)).containsOnly(State.CLOSED);
    assertThat(disconnected(1, Need.VOTE, Election.ACTIVE)).containsOnly(State.UNUSED);
  }

  @Test
  void aTimeoutStaysOneAfterZooKeeperHasClosedTheConnections() {
    timeOut();

    assertThat(disconnected(100, Need.VOTE, Election.ABSENT)).containsOnly(State.TIMED_OUT);
  }

  @Test
  void aTimeoutLastsWhileVotesPassButTheLogDoesNot() {
    timeOut();

    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(disconnected(2, Need.VOTE, Election.ACTIVE)).containsOnly(State.TIMED_OUT);
      assertThat(disconnected(20, Need.CONNECTION, Election.IDLE)).containsOnly(State.TIMED_OUT);
    }
  }

  @Test
  void aTimeoutEndsWhenThePeerVotesThoughNoMajorityForms() {
    timeOut();

    disconnected(1, Need.VOTE, Election.ACTIVE);

    assertThat(disconnected(10, Need.VOTE, Election.IDLE)).endsWith(State.UNUSED);
  }

  private void timeOut() {
    connected(1, ANSWERING);
    connected(4, SILENT);
  }

  private List<State> connected(int rounds, Quorum quorum) {
    return statesAfter(rounds, () -> link.connected(quorum, ROUND));
  }

  private List<State> disconnected(int rounds, Need need, Election election) {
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
