package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.diagnosis.BackendMembers.Member;
import io.meshspan.backend.diagnosis.Heartbeat.Role;
import io.meshspan.backend.diagnosis.Interruptions.Interval;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Times are seconds; it is second 1,000. */
final class BackendMembersTest {
  private static final long NOW = 1_000;

  private final Interruptions interruptions = new Interruptions();

  private static Member member(String id, long startedAt, Role role, long lastSeenAt) {
    return member(id, startedAt, role, lastSeenAt, 0, Optional.empty());
  }

  private static Member member(
      String id, long startedAt, Role role, long lastSeenAt, long ahead, Optional<Interval> own) {
    return new Member(
        new Heartbeat(
            id,
            (startedAt + ahead) * SECOND,
            (lastSeenAt + ahead) * SECOND,
            role,
            true,
            2,
            0,
            own,
            0,
            Optional.empty()),
        lastSeenAt * SECOND);
  }

  private static BackendMembers members(Member... all) {
    return new BackendMembers(List.of(all), NOW * SECOND);
  }

  private static Interval seconds(long from, long until) {
    return new Interval(from * SECOND, until * SECOND);
  }

  private Optional<Interval> interrupted() {
    return interruptions.within(0, NOW * SECOND);
  }

  @Test
  void theLeaderAndTheOldestOtherRunTheRules() {
    BackendMembers members =
        members(
            member("dead", 1, Role.STANDBY, 990),
            member("stopped", 2, Role.STOPPED, NOW),
            member("impaired", 3, Role.IMPAIRED, NOW),
            member("old", 4, Role.RECEIVER, NOW),
            member("young", 5, Role.STANDBY, NOW),
            member("speaker", 6, Role.SPEAKER, NOW));

    assertThat(members.all().stream().map(each -> each.heartbeat().id()).filter(members::isRunner))
        .containsExactly("old", "speaker");
    assertThat(members.isSuccessor("young")).isFalse();
  }

  @Test
  void theOldestThatHasCaughtUpSucceedsADeadLeader() {
    BackendMembers members =
        members(
            member("dead", 1, Role.SPEAKER, 992),
            member("behind", 2, Role.CATCHING_UP, NOW),
            member("old", 3, Role.STANDBY, NOW),
            member("young", 4, Role.STANDBY, NOW));

    assertThat(Stream.of("dead", "behind", "old", "young").filter(members::isSuccessor))
        .containsExactly("old");
  }

  @Test
  void theRulesWaitForALateHeartbeatBeforeItCountsAsAnInterruption() {
    Member self = member("self", 1, Role.SPEAKER, NOW);

    members(self, member("late", 2, Role.RECEIVER, 997)).addTo(interruptions);
    assertThat(interruptions.watermark()).isLessThan(999 * SECOND);
    assertThat(interrupted()).isEmpty();

    members(self, member("late", 2, Role.RECEIVER, 996)).addTo(interruptions);
    assertThat(interruptions.watermark()).isGreaterThan(NOW * SECOND);
    assertThat(interrupted()).contains(seconds(996, NOW));
  }

  @Test
  void aBackendThatStaysDeadInterruptsOnlyUntilItsTimeout() {
    members(member("self", 1, Role.SPEAKER, NOW), member("dead", 2, Role.RECEIVER, 900))
        .addTo(interruptions);

    assertThat(interrupted()).contains(seconds(900, 908));
  }

  @Test
  void theTimeInWhichNoBackendRanIsAnInterruption() {
    members(member("before", 1, Role.STOPPED, 900), member("self", 980, Role.RECEIVER, NOW))
        .addTo(interruptions);

    assertThat(interrupted()).contains(seconds(899, 980));
  }

  @Test
  void anotherBackendsInterruptionIsMovedToThisClock() {
    BackendMembers members =
        members(member("ahead", 1, Role.RECEIVER, NOW, 30, Optional.of(seconds(980, 990))));

    members.addTo(interruptions);

    assertThat(interrupted()).contains(seconds(950, 960));
  }
}
