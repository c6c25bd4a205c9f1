package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Sources.Source;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells a recovery from a lack of data. That a fault is no longer reported ends its alert only if
 * its source has gone on sending.
 */
final class Recoveries {
  /** Exporters retry, and rules get a few reports, within this time. */
  private static final long MIN_CONFIRMATION = MINUTE;

  /** A fault may have begun long before its first span, which says nothing of its rule. */
  private static final long MAX_CONFIRMATION = 10 * MINUTE;

  /** A source is silent only after tens of seconds, and may have a hundred nodes. */
  private static final long UPDATE_INTERVAL = 2 * SECOND;

  /** Rules trust a node's last status for up to 35 s. */
  private static final long MAX_ECHO = 45 * SECOND;

  /** Until when a finding whose source is back waits for its rule, by the finding's id. */
  private final Map<Long, Long> confirmBy = new HashMap<>();

  /** When a rule last reported a finding that has no data, from what it remembers. */
  private final Map<Long, Long> confirmedAt = new HashMap<>();

  private Sources sources = (report, now) -> Optional.empty();

  private long updatedAt = NEVER;

  void setSources(Sources sources) {
    this.sources = sources;
  }

  /**
   * How long a rule may need to see a fault again, after a restart or once its source is back. That
   * is about as long as it needed the first time.
   */
  static long confirmationTime(Finding finding) {
    long detection = finding.foundAt() - finding.report().since();
    return Math.max(MIN_CONFIRMATION, Math.min(MAX_CONFIRMATION, detection + MIN_CONFIRMATION / 2));
  }

  /** Records that a rule has reported a finding. It needs no time to see the fault again. */
  void onConfirmed(Finding finding, long now) {
    confirmBy.remove(finding.id());
    if (finding.noDataSince().isPresent()) {
      confirmedAt.put(finding.id(), now);
    }
  }

  /** Whether a finding that has not been reported since {@code dueAt} may end. */
  boolean mayEnd(Finding finding, long dueAt, long now) {
    return sourceOf(finding, now)
        .map(
            source ->
                finding.noDataSince().isEmpty()
                    && !confirmBy.containsKey(finding.id())
                    && source.lastSeenAt() >= dueAt)
        .orElse(true);
  }

  /** Marks the open findings whose source has fallen silent, and unmarks them when it is back. */
  void update(Stream<Finding> open, Consumer<Finding> onChanged, long now) {
    if (now - updatedAt >= UPDATE_INTERVAL) {
      updatedAt = now;
      confirmBy.values().removeIf(time -> time < now);
      confirmedAt.values().removeIf(at -> now - at > 3 * UPDATE_INTERVAL);
      open.flatMap(each -> remarked(each, now).stream()).toList().forEach(onChanged);
    }
  }

  private Optional<Finding> remarked(Finding finding, long now) {
    Optional<Source> source = sourceOf(finding, now);
    if (source.isEmpty() || source.get().isSilent() == finding.noDataSince().isPresent()) {
      return Optional.empty();
    }
    if (source.get().isSilent()) {
      return Optional.of(finding.withNoDataSince(OptionalLong.of(source.get().lastSeenAt())));
    }
    if (!confirmedAt.containsKey(finding.id())) {
      confirmBy.put(finding.id(), now + confirmationTime(finding));
    }
    return Optional.of(finding.withNoDataSince(OptionalLong.empty()));
  }

  boolean hasSource(FindingReport report, long now) {
    return sources.of(report, now).isPresent();
  }

  /**
   * Whether a report repeats, from its rule's memory, a finding that was closed without data. It
   * would reopen the finding, which would then end as if the fault were over.
   */
  boolean isEcho(FindingReport report, long lastSeen, Finding earlier, long now) {
    long closedAt = earlier.until().orElse(NEVER);
    return earlier.noDataSince().isPresent()
        && report.since() <= closedAt
        && lastSeen <= closedAt + MAX_ECHO
        && !report.findingKey().isAboutSilence()
        && !hasSource(report, now);
  }

  private Optional<Source> sourceOf(Finding finding, long now) {
    FindingReport report = finding.report();
    return report.isHint() || report.findingKey().isAboutSilence()
        ? Optional.empty()
        : sources.of(report, now);
  }
}
