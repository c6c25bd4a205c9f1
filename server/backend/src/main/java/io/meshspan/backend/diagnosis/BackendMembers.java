package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.diagnosis.Heartbeat.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backends that share a store, according to one listing of their heartbeats. All backends
 * derive the same roles from the same listing.
 */
record BackendMembers(List<Member> all, long now) {
  /** A backend without a heartbeat for this long is dead. */
  static final long TIMEOUT = 8 * SECOND;

  /** After this long without a heartbeat, a backend's clients may be unable to send spans. */
  static final long STALE = 3 * SECOND;

  /** How far the rules may run past a heartbeat: half of the shortest silence that they report. */
  private static final long LOOKAHEAD = 1_500 * MILLI;

  private static final int RUNNERS = 2;

  private static final Comparator<Heartbeat> OLDEST_FIRST =
      Comparator.comparingLong(Heartbeat::startedAt).thenComparing(Heartbeat::id);

  /**
   * A backend's last heartbeat.
   *
   * @param lastSeenAt when the store received it; computed from its age, so clock skew does not
   *     matter
   */
  record Member(Heartbeat heartbeat, long lastSeenAt) {
    /** How far its clock is behind this backend's. */
    long skew() {
      return lastSeenAt - heartbeat.sentAt();
    }
  }

  BackendMembers {
    all = List.copyOf(all);
  }

  private boolean isLive(Member member) {
    return member.heartbeat().role() != Role.STOPPED && now - member.lastSeenAt() < TIMEOUT;
  }

  private Stream<Heartbeat> live() {
    return all.stream().filter(this::isLive).map(Member::heartbeat);
  }

  /** Returns the live leader or candidate with the highest term. */
  Optional<Member> leader() {
    return all.stream()
        .filter(each -> isLive(each) && each.heartbeat().role() == Role.SPEAKER)
        .max(Comparator.comparingLong(each -> each.heartbeat().term()));
  }

  /** Returns true if a backend should run the rules. Two do: the leader first, then the oldest. */
  boolean isRunner(String id) {
    String leader = leader().map(each -> each.heartbeat().id()).orElse("");
    return live()
        .filter(each -> each.role() != Role.IMPAIRED)
        .sorted(
            Comparator.comparing((Heartbeat each) -> !each.id().equals(leader))
                .thenComparing(OLDEST_FIRST))
        .limit(RUNNERS)
        .anyMatch(each -> each.id().equals(id));
  }

  /** Returns true if there is no leader, and this is the oldest backend that has caught up. */
  boolean isSuccessor(String id) {
    return leader().isEmpty()
        && live()
            .filter(each -> each.role() == Role.STANDBY)
            .min(OLDEST_FIRST)
            .filter(each -> each.id().equals(id))
            .isPresent();
  }

  /** Returns true if another live backend is the leader or a candidate. */
  boolean hasOtherCandidate(String id) {
    return live().anyMatch(each -> each.role() == Role.SPEAKER && !each.id().equals(id));
  }

  long highestTerm() {
    return all.stream().mapToLong(each -> each.heartbeat().term()).max().orElse(0);
  }

  /** The evaluation time of the latest published findings, on this backend's clock. */
  long evaluatedAt() {
    return all.stream()
        .filter(each -> each.heartbeat().evaluatedAt() != NEVER)
        .mapToLong(each -> each.heartbeat().evaluatedAt() + each.skew())
        .max()
        .orElse(NEVER);
  }

  /** The highest number of shards that any other backend with a recent heartbeat reaches. */
  int mostShardsExcept(String id) {
    return all.stream()
        .filter(each -> isLive(each) && now - each.lastSeenAt() < STALE)
        .map(Member::heartbeat)
        .filter(each -> !each.id().equals(id))
        .mapToInt(Heartbeat::shards)
        .max()
        .orElse(0);
  }

  /** Adds the intervals in which clients may have had to retry, and then sets the watermark. */
  void addTo(Interruptions interruptions) {
    long watermark = now + LOOKAHEAD;
    long lastOfDead = NEVER;
    long firstOfLive = now;
    for (Member each : all) {
      Heartbeat heartbeat = each.heartbeat();
      long lastSeenAt = each.lastSeenAt();
      heartbeat
          .interruption()
          .ifPresent(
              interval ->
                  interruptions.add(interval.from() + each.skew(), interval.until() + each.skew()));
      if (heartbeat.role() == Role.STOPPED) {
        interruptions.add(lastSeenAt - SECOND, lastSeenAt + STALE);
      } else if (now - lastSeenAt > STALE) {
        interruptions.add(lastSeenAt, Math.min(now + LOOKAHEAD, lastSeenAt + TIMEOUT));
      } else {
        watermark = Math.min(watermark, lastSeenAt + LOOKAHEAD);
      }
      if (isLive(each)) {
        firstOfLive = Math.min(firstOfLive, heartbeat.startedAt() + each.skew());
      } else {
        lastOfDead = Math.max(lastOfDead, lastSeenAt);
      }
    }
    if (lastOfDead != NEVER) {
      interruptions.add(lastOfDead, firstOfLive); // no backend ran
    }
    if (live().noneMatch(Heartbeat::isStoring)) {
      interruptions.add(now - LOOKAHEAD, now + LOOKAHEAD);
    }
    interruptions.setWatermark(watermark);
  }
}
