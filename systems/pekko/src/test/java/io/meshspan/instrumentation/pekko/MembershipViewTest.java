package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.pekko.MembershipView.Change;
import io.meshspan.instrumentation.pekko.MembershipView.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MembershipViewTest {
  private final MembershipView<String> membership = new MembershipView<>();

  @BeforeEach
  void aMemberHasJoined() {
    membership.onUp("b");
    assertThat(kinds()).containsExactly(Kind.JOINED);
  }

  private List<Kind> kinds() {
    return membership.takeChanges().stream().map(Change::kind).toList();
  }

  @Test
  void aWeaklyUpMemberJoinsOnce() {
    membership.onUp("b");

    assertThat(kinds()).isEmpty();
    assertThat(membership.reachableCount()).isEqualTo(1);
  }

  @Test
  void aMemberThatHasLeftIsNotLostWhenItStopsAnswering() {
    membership.onExited("b");
    membership.onUnreachable("b");
    membership.onDowned("b");
    membership.onRemoved("b");

    assertThat(kinds()).containsExactly(Kind.LEFT, Kind.REMOVED);
    assertThat(membership.reachableCount()).isZero();
  }

  @Test
  void aLeavingMemberHasLeftEvenIfItsExitWasMissed() {
    membership.onRemovedAfterLeaving("b");

    assertThat(kinds()).containsExactly(Kind.LEFT, Kind.REMOVED);
  }

  @Test
  void aMemberThatCrashesWhileItLeavesIsLost() {
    membership.onUnreachable("b");
    membership.onRemovedAfterLeaving("b");

    assertThat(kinds()).containsExactly(Kind.LOST_UNREACHABLE, Kind.REMOVED);
  }

  @Test
  void aRestartedNodeIsLostAndJoins() {
    membership.onDowned("b");
    membership.onRemoved("b");
    membership.onUp("b again");

    assertThat(membership.takeChanges())
        .containsExactly(
            new Change<>("b", Kind.LOST_DOWNED),
            new Change<>("b", Kind.DOWNED),
            new Change<>("b", Kind.REMOVED),
            new Change<>("b again", Kind.JOINED));
  }

  @Test
  void aMemberThatIsRemovedWithoutLeavingIsLost() {
    membership.onRemoved("b");

    assertThat(kinds()).containsExactly(Kind.LOST_REMOVED, Kind.REMOVED);
  }

  @Test
  void anUnreachableMemberCanReturn() {
    membership.onUnreachable("b");
    assertThat(kinds()).containsExactly(Kind.LOST_UNREACHABLE);

    membership.onReachable("b");
    assertThat(kinds()).containsExactly(Kind.REACHABLE_AGAIN);
    assertThat(membership.reachableCount()).isEqualTo(1);
  }

  @Test
  void aDownedMemberDoesNotReturn() {
    membership.onUnreachable("b");
    membership.onDowned("b");
    membership.onReachable("b");

    assertThat(kinds()).containsExactly(Kind.LOST_UNREACHABLE, Kind.DOWNED);
  }

  @Test
  void aMemberThatFlapsWithinARoundHasNotChanged() {
    membership.onUnreachable("b");
    membership.onReachable("b");

    assertThat(kinds()).isEmpty();
  }

  @Test
  void aNodeThatNeverWasUpIsNotLost() {
    membership.onUnreachable("c");
    membership.onDowned("c");
    membership.onRemoved("c");

    assertThat(kinds()).isEmpty();
  }
}
