package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingState.Event;
import io.meshspan.diagnosis.finding.Sources.Source;
import java.util.Optional;

/**
 * Times the answers of one open finding's rule, and derives the events of its {@link FindingState}.
 * Times are the backend's, except {@link #lastSeen}.
 */
final class Verification {
  /** Exporters retry, and rules get a few reports, within this time. */
  private static final long MAX_UNANSWERED = MINUTE;

  /** A fault may have begun long before its first span, which says nothing of its rule. */
  private static final long MAX_CONFIRMATION = 10 * MINUTE;

  private static final long MAX_UNVERIFIED = 24 * HOUR;

  /** A process that has shut down is restarted or replaced within this time, or never. */
  private static final long MAX_WITHOUT_SOURCE = 15 * MINUTE;

  /** Exporters send a batch every five seconds. */
  private static final long MIN_GAP = 10 * SECOND;

  long id;

  /** When the fault was last seen, by the clock of its spans. */
  long lastSeen;

  /** How long the subject must be seen healthy, and how long a hint lasts without a report. */
  private long hold;

  /** When {@link #lastSeen} last advanced. A rule may repeat a report from its memory. */
  private long newsAt = NEVER;

  private long faultyAt;
  private long answeredAt;
  private long healthySince = NEVER;
  private long longestInterval;

  /** Whether there was a gap since the last report, in which the rule may have lost its memory. */
  private boolean hadGap;

  /** Null unless its source is known. */
  private Source source;

  /** A transition that is due. */
  record Step(Event event, long at) {}

  Verification(long id) {
    this.id = id;
  }

  /** For a finding of an earlier run, or of another backend. */
  static Verification restored(Finding finding, long savedAt, long now) {
    Verification restored = new Verification(finding.id());
    restored.onReport(savedAt, confirmationTime(finding), now);
    restored.hadGap = true;
    finding.report().criteria().stream()
        .filter(each -> each.name().equals(Criterion.HOLD))
        .forEach(each -> restored.hold = Math.max(restored.hold, each.number()));
    return restored;
  }

  /** A rule needs about as long to see a fault again as it needed the first time. */
  private static long confirmationTime(Finding finding) {
    long detection = finding.foundAt() - finding.report().since();
    return Math.max(MAX_UNANSWERED, Math.min(MAX_CONFIRMATION, detection + MAX_UNANSWERED / 2));
  }

  void onReport(long seenAt, long holdFor, long now) {
    newsAt = seenAt == lastSeen ? newsAt : now;
    lastSeen = seenAt;
    hold = holdFor;
    hadGap = false;
    onFaulty(now);
  }

  private void onFaulty(long now) {
    faultyAt = now;
    answeredAt = now;
    healthySince = NEVER;
    longestInterval = 0;
  }

  /** A report from a rule's memory verifies nothing. */
  boolean isSourceSilent() {
    return source != null && source.isSilent();
  }

  long holdsUntil() {
    return faultyAt + hold;
  }

  Optional<Step> onAnswer(Health health, Finding finding, long now) {
    return switch (health.answer()) {
      case FAULTY -> {
        if (isSourceSilent()) {
          yield Optional.empty();
        }
        lastSeen += now - faultyAt;
        onFaulty(now);
        yield step(true, Event.FAULTY, now);
      }
      case UNKNOWN -> Optional.empty();
      // After a restart, a rule does not know the subjects that have not sent yet.
      case GONE ->
          step(
              !hadGap || (now - faultyAt > MAX_UNANSWERED && !isSourceSilent()),
              Event.UNWATCHED,
              lastSeen);
      case HEALTHY -> step(isConfirmed(health.observedAt(), finding), Event.HEALTHY, lastSeen);
      case RECOVERED ->
          step(
              health.observedAt() >= newsAt - SECOND, // it may have waited in the queue
              Event.HEALTHY,
              health.endedAt() == NEVER ? lastSeen : health.endedAt());
    };
  }

  private boolean isConfirmed(long healthyAt, Finding finding) {
    if (healthyAt <= answeredAt) {
      return false;
    }
    // Two observations around a gap in the data say nothing about the time between them.
    boolean isAfterGap = healthyAt - answeredAt > Math.max(MIN_GAP, 2 * longestInterval);
    longestInterval = Math.max(longestInterval, healthyAt - answeredAt);
    answeredAt = healthyAt;
    healthySince = healthySince == NEVER || isAfterGap ? healthyAt : healthySince;
    return healthyAt - healthySince >= Math.max(hold, hadGap ? confirmationTime(finding) : 0);
  }

  void setSource(Optional<Source> current) {
    source = current.orElse(null);
  }

  /** Returns what the passing of time does to a finding. */
  Optional<Step> onTime(Finding finding, long now) {
    if (finding.report().isHint()) { // it alerts nobody, so its end needs no proof
      return step(now > holdsUntil(), Event.HEALTHY, lastSeen);
    }
    long unanswered = now - answeredAt;
    if (finding.noDataSince().isEmpty()) {
      boolean isUnverified = isSourceSilent() || unanswered > Math.max(hold, MAX_UNANSWERED);
      hadGap |= isUnverified;
      healthySince = isUnverified ? NEVER : healthySince;
      return step(isUnverified, Event.UNKNOWN, isSourceSilent() ? source.lastSeenAt() : answeredAt);
    }
    // A silent source has an alert of its own, which lasts until somebody forgets it.
    long limit = source == null ? MAX_WITHOUT_SOURCE : MAX_UNVERIFIED;
    return step(!isSourceSilent() && unanswered > limit, Event.UNWATCHED, now);
  }

  private static Optional<Step> step(boolean isDue, Event event, long at) {
    return isDue ? Optional.of(new Step(event, at)) : Optional.empty();
  }
}
