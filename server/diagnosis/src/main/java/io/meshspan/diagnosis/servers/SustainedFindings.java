package io.meshspan.diagnosis.servers;

import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Verdict;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The findings of one kind that stay open while a condition holds. A finding is reported once the
 * condition has held for a minimum duration, and keeps the sentence of its worst evaluation.
 */
final class SustainedFindings {
  private final Reporter reporter;
  private final long minDuration;
  private final Map<Topic, Episode> open = new HashMap<>();

  private static final class Episode {
    long beganAt;
    long seenAt;
    long size = -1;
    Verdict worst;
  }

  SustainedFindings(Reporter reporter, long minDuration) {
    this.reporter = reporter;
    this.minDuration = minDuration;
  }

  /**
   * Records that the condition holds in this evaluation.
   *
   * @param size the severity, such as the number of partitions
   */
  void accept(Verdict verdict, long size, long now) {
    Episode episode = open.computeIfAbsent(verdict.topic(), any -> new Episode());
    Verdict first = episode.worst == null ? verdict : episode.worst;
    Verdict worst = size >= episode.size ? verdict : episode.worst;
    episode.beganAt = episode.worst == null ? now : episode.beganAt;
    episode.seenAt = now;
    episode.size = Math.max(size, episode.size);
    episode.worst =
        new Verdict(
            verdict.topic(),
            worst.confidence(),
            first.since(),
            verdict.lastSeen(),
            worst.statement(),
            first.evidence());
    if (now - episode.beganAt >= minDuration) {
      reporter.report(episode.worst, now);
    }
  }

  boolean isOpen(Topic topic) {
    return open.containsKey(topic);
  }

  /** Ends the findings that were not passed to {@link #accept} in this evaluation. */
  void endUnseen(long now) {
    for (Iterator<Map.Entry<Topic, Episode>> each = open.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Topic, Episode> entry = each.next();
      if (entry.getValue().seenAt != now) {
        reporter.expire(entry.getKey());
        each.remove();
      }
    }
  }
}
