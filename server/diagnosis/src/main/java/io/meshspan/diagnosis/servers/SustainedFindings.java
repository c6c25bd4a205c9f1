package io.meshspan.diagnosis.servers;

import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Verdict;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The findings of one kind that last as long as a state does. A state is reported once it has
 * lasted, and with the sentence of its worst moment.
 */
final class Episodes {
  private final Reporter reporter;
  private final long minLength;
  private final Map<Topic, Episode> open = new HashMap<>();

  private static final class Episode {
    long beganAt;
    long seenAt;
    long size = -1;
    Verdict worst;
  }

  Episodes(Reporter reporter, long minLength) {
    this.reporter = reporter;
    this.minLength = minLength;
  }

  /**
   * Takes the state of this evaluation.
   *
   * @param size how bad it is, such as the number of partitions
   */
  void see(Verdict verdict, long size, long now) {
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
    if (now - episode.beganAt >= minLength) {
      reporter.report(episode.worst, now);
    }
  }

  boolean isOpen(Topic topic) {
    return open.containsKey(topic);
  }

  /** Ends the findings whose state this evaluation has not seen. */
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
