package io.meshspan.diagnosis.report;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Limits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reports a condition once it has lasted beyond a single reading, with the sentence of its worst
 * evaluation. Its rule must verify the finding.
 */
public final class SustainedFindings {
  private final Reporter reporter;
  private final Map<FindingKey, Episode<Detection>> open = new HashMap<>();
  private final Set<FindingKey> seen = new HashSet<>();

  public SustainedFindings(Reporter reporter) {
    this.reporter = reporter;
  }

  /**
   * Records that the condition holds in this evaluation.
   *
   * @param size the severity, such as the number of partitions
   */
  public void accept(Detection detection, long size, long now) {
    accept(detection, size, reporter.limits(detection.findingKey()), now);
  }

  /** Applies other limits than those of the finding's kind. */
  public void accept(Detection detection, long size, Limits limits, long now) {
    FindingKey key = detection.findingKey();
    seen.add(key);
    Episode<Detection> episode = open.computeIfAbsent(key, any -> new Episode<>(now));
    episode.add(detection, now, (double) size, limits);
    boolean isOneReading = detection.lastSeen() == episode.first().lastSeen();
    if (reporter.isOpen(key)
        || (episode.hasLasted(limits) && (!isOneReading || limits.isImmediate()))) {
      reporter.report(
          new Detection(
              key,
              episode.worst().confidence(),
              episode.first().since(),
              detection.lastSeen(),
              episode.worst().statement(),
              episode.first().evidence(),
              detection.criteria()),
          now);
    }
  }

  /** Whether the condition holds, or its finding is open. */
  public boolean isOpen(FindingKey findingKey) {
    return open.containsKey(findingKey) || reporter.isOpen(findingKey);
  }

  /** Forgets the conditions that were not passed to {@link #accept} in this evaluation. */
  public void forgetUnseen() {
    open.keySet().retainAll(seen);
    seen.clear();
  }
}
