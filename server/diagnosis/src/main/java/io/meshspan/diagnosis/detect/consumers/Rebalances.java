package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.MemberChange;
import io.meshspan.model.names.EnumValues;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a storm in the changes of one group's members. Deployments, scaling and batch jobs also
 * change many members, so only these patterns count.
 */
final class Rebalances {
  private static final int MAX_KEPT = 64;

  /** Longer than the window of any reason. */
  private static final long KEPT_FOR = 30 * MINUTE;

  /** Changes within this time have one cause, such as a process with several consumers. */
  private static final long TOGETHER = 5 * SECOND;

  /** A member that a deployment has started stays longer than this. */
  private static final long BRIEF = 20 * SECOND;

  /** A reason that is a storm if it occurs often enough within some minutes. */
  enum Reason {
    /**
     * A record that takes too long passes from member to member. The usual limit is five minutes.
     */
    POLL_TIMEOUT(3, 20, false, Sentence.MEMBER_POLLS_LATE),
    /**
     * The same ID returns, so the consumer did not restart. Not every protocol carries the reason
     * of a leave.
     */
    RETURN(3, 20, false, Sentence.MEMBER_RETURNS),
    /** Clients other than Java's give no reason for a late poll, and return with a new ID. */
    STALL(3, 20, true, Sentence.MEMBER_STALLS),
    SESSION_TIMEOUT(3, 10, true, Sentence.MEMBER_TIMES_OUT),
    REBALANCE_TIMEOUT(3, 20, true, Sentence.MEMBER_MISSES_REBALANCE),
    /**
     * A watcher sees no reasons, and a deployment looks the same, so this needs more in less time.
     */
    REJOIN(4, 6, true, Sentence.MEMBER_REJOINS),
    BRIEF_STAY(6, 5, false, Sentence.MEMBER_STAYS_BRIEFLY),
    UPDATE(10, 5, true, Sentence.MEMBER_UPDATES);

    private final int count;
    private final long window;
    private final boolean isOfOneMember;
    final Sentence sentence;

    Reason(int count, int minutes, boolean isOfOneMember, Sentence sentence) {
      this.count = count;
      this.window = minutes * MINUTE;
      this.isOfOneMember = isOfOneMember;
      this.sentence = sentence;
    }

    /** Whether the member takes too long for its records, which is not its coordinator's fault. */
    boolean isSlowConsumer() {
      return this == POLL_TIMEOUT || this == RETURN || this == STALL;
    }
  }

  /** Rebalances for one reason, and the member that caused most of them. */
  record Storm(
      Reason reason, int count, GroupMember member, int countOfMember, long since, long until) {
    /** The storm is over if nothing happens for this long. */
    long quietTime() {
      return Math.max(MINUTE, 2 * (until - since) / (count - 1));
    }
  }

  private record Occurrence(long at, Reason reason, GroupMember member, String memberId) {}

  private final Deque<MemberChange> changes = new ArrayDeque<>();
  private final Deque<Occurrence> occurrences = new ArrayDeque<>();
  private long stormEndsAt = Long.MAX_VALUE;

  /**
   * Returns the storm that this change starts or continues.
   *
   * @param hasStalled whether records have waited for about the member's maximum poll interval
   */
  Optional<Storm> add(MemberChange change, boolean hasStalled) {
    if (change.at() > stormEndsAt) {
      occurrences.clear();
      stormEndsAt = Long.MAX_VALUE;
    }
    Optional<Storm> storm =
        reasonOf(change, hasStalled)
            .flatMap(
                reason ->
                    count(new Occurrence(change.at(), reason, change.member(), change.memberId())));
    storm.ifPresent(each -> stormEndsAt = each.until() + each.quietTime());
    changes.removeIf(each -> change.at() - each.at() > KEPT_FOR);
    keep(changes, change);
    if (!change.change().equals(EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_UPDATED)) {
      forget(Reason.UPDATE); // a cooperative rebalance has a second round
    }
    if (change.memberCount() == 0) {
      forget(Reason.BRIEF_STAY); // a batch has ended
    }
    return storm;
  }

  /**
   * Records that the group has committed all records, and has no members. Such a leave was no
   * timeout.
   */
  void onBatchEnded() {
    forget(Reason.REJOIN);
    changes.clear();
  }

  private Optional<Reason> reasonOf(MemberChange change, boolean hasStalled) {
    Optional<MemberChange> previous =
        changes.stream()
            .filter(
                each ->
                    !each.memberId().isEmpty()
                        && each.memberId().equals(change.memberId())
                        && !each.change().equals(EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_UPDATED))
            .reduce((first, second) -> second);
    return switch (change.change()) {
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_POLL_TIMEOUT -> Optional.of(Reason.POLL_TIMEOUT);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_UPDATED -> Optional.of(Reason.UPDATE);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_SESSION_TIMEOUT ->
          ifJoinedLately(Reason.SESSION_TIMEOUT, change, previous);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_REBALANCE_TIMEOUT ->
          ifJoinedLately(Reason.REBALANCE_TIMEOUT, change, previous);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_LEFT ->
          reasonOfLeave(change, previous.map(MemberChange::at).orElse(NEVER), hasStalled);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_DEPARTED ->
          previous
              .filter(
                  each ->
                      change.at() - each.at() < BRIEF
                          && earlier(Reason.REJOIN, change).findAny().isEmpty())
              .map(any -> Reason.BRIEF_STAY);
      case EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_JOINED ->
          previous
              .filter(each -> each.change().equals(EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_LEFT))
              .map(any -> Reason.RETURN)
              .or(() -> ifRejoined(change));
      default -> Optional.empty();
    };
  }

  /**
   * Whether a member of this name has just departed. Members may share a name and restart one by
   * one, so that one must have joined since the last time.
   */
  private Optional<Reason> ifRejoined(MemberChange join) {
    long lastAt = earlier(Reason.REJOIN, join).mapToLong(Occurrence::at).max().orElse(NEVER);
    boolean hasRejoined =
        changes.stream()
            .filter(each -> each.change().equals(EnumValues.CONSUMER_GROUP_MEMBER_CHANGE_DEPARTED))
            .filter(
                each ->
                    each.member().equals(join.member())
                        && join.at() - each.at() < MINUTE
                        && each.at() > lastAt)
            .anyMatch(each -> joinedAt(each) >= lastAt);
    return hasRejoined ? Optional.of(Reason.REJOIN) : Optional.empty();
  }

  private long joinedAt(MemberChange departure) {
    return changes.stream()
        .filter(each -> each.memberId().equals(departure.memberId()) && each.at() < departure.at())
        .mapToLong(MemberChange::at)
        .max()
        .orElse(NEVER);
  }

  private Optional<Reason> reasonOfLeave(MemberChange change, long joinedAt, boolean hasStalled) {
    if (earlier(Reason.RETURN, change).findAny().isPresent()) {
      return Optional.empty();
    }
    long stay = change.at() - joinedAt;
    if (hasStalled
        && stay >= change.maxPollNanos()
        && earlier(Reason.STALL, change).allMatch(each -> joinedAt > each.at())) {
      return Optional.of(Reason.STALL);
    }
    return stay < BRIEF ? Optional.of(Reason.BRIEF_STAY) : Optional.empty();
  }

  /**
   * Members may share a name, and time out one by one in a deployment. A repetition must have
   * joined since.
   */
  private Optional<Reason> ifJoinedLately(
      Reason reason, MemberChange change, Optional<MemberChange> join) {
    long joinedAt = join.map(MemberChange::at).orElse(NEVER);
    // A restarted consumer may join before its old session has expired.
    return earlier(reason, change).allMatch(each -> joinedAt > each.at() - MINUTE)
        ? Optional.of(reason)
        : Optional.empty();
  }

  private Stream<Occurrence> earlier(Reason reason, MemberChange change) {
    return occurrences.stream()
        .filter(each -> each.reason() == reason && each.member().equals(change.member()))
        .filter(each -> change.at() - each.at() <= reason.window);
  }

  private Optional<Storm> count(Occurrence next) {
    Reason reason = next.reason();
    occurrences.removeIf(each -> next.at() - each.at() > each.reason().window);
    Predicate<Occurrence> isAlike =
        each ->
            each.reason() == reason
                && (!reason.isOfOneMember || each.member().equals(next.member()))
                && (reason != Reason.UPDATE || each.memberId().equals(next.memberId()));
    if (occurrences.stream().filter(isAlike).anyMatch(each -> next.at() - each.at() < TOGETHER)) {
      return Optional.empty();
    }
    keep(occurrences, next);
    List<Occurrence> alike = occurrences.stream().filter(isAlike).toList();
    if (alike.size() < reason.count) {
      return Optional.empty();
    }
    Map<GroupMember, Integer> counts = new LinkedHashMap<>();
    alike.forEach(each -> counts.merge(each.member(), 1, Integer::sum));
    Map.Entry<GroupMember, Integer> most =
        Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
    return Optional.of(
        new Storm(
            reason, alike.size(), most.getKey(), most.getValue(), alike.get(0).at(), next.at()));
  }

  private void forget(Reason reason) {
    occurrences.removeIf(each -> each.reason() == reason);
  }

  private static <T> void keep(Deque<T> recent, T element) {
    recent.add(element);
    if (recent.size() > MAX_KEPT) {
      recent.remove();
    }
  }
}
