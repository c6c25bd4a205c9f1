package io.meshspan.diagnosis.servers;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The findings of one kind that stay open while a condition holds. A finding is reported once the
 * condition has held for a minimum duration, and keeps the sentence of its worst evaluation.
 */
public final class SustainedFindings {
  private final Reporter reporter;
  private final long minDuration;
  private final Map<FindingKey, Episode> open = new HashMap<>();

  private static final class Episode {
    long beganAt;
    long seenAt;
    long size = -1;
    Detection worst;
  }

  public SustainedFindings(Reporter reporter, long minDuration) {
    this.reporter = reporter;
    this.minDuration = minDuration;
  }

  /**
   * Records that the condition holds in this evaluation.
   *
   * @param size the severity, such as the number of partitions
   */
  public void accept(Detection detection, long size, long now) {
    Episode episode = open.computeIfAbsent(detection.findingKey(), any -> new Episode());
    Detection first = episode.worst == null ? detection : episode.worst;
    Detection worst = size >= episode.size ? detection : episode.worst;
    episode.beganAt = episode.worst == null ? now : episode.beganAt;
    episode.seenAt = now;
    episode.size = Math.max(size, episode.size);
    episode.worst =
        new Detection(
            detection.findingKey(),
            worst.confidence(),
            first.since(),
            detection.lastSeen(),
            worst.statement(),
            first.evidence());
    if (now - episode.beganAt >= minDuration) {
      reporter.report(episode.worst, now);
    }
  }

  boolean isOpen(FindingKey findingKey) {
    return open.containsKey(findingKey);
  }

  /** Ends the findings that were not passed to {@link #accept} in this evaluation. */
  public void endUnseen(long now) {
    for (Iterator<Map.Entry<FindingKey, Episode>> each = open.entrySet().iterator();
        each.hasNext(); ) {
      Map.Entry<FindingKey, Episode> entry = each.next();
      if (entry.getValue().seenAt != now) {
        reporter.expire(entry.getKey());
        each.remove();
      }
    }
  }
}
