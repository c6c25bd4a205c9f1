package io.meshspan.diagnosis.ring;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.servers.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.RingStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds {@code slow-disk}: a sync of a commit log that hangs, or slow ones that writes wait for.
 */
final class CommitLogs {
  private static final long SLOW = 100 * MILLI;
  private static final int MIN_BLOCKED_SECONDS = 5;
  private static final long MAX_INTERRUPTION = 2500 * MILLI;

  /** A log may be synced only every ten seconds. */
  private static final long KEEP_OPEN = 15 * SECOND;

  private static final class Episode {
    long since;
    long longest;
    int statuses;
    boolean hasStalled;
    ReceivedSpan latest;
  }

  private final Reporter reporter;
  private final Map<Node, Episode> episodes = new HashMap<>();

  CommitLogs(Reporter reporter) {
    this.reporter = reporter;
  }

  void onStatus(RingNode node) {
    RingStatus status = node.status();
    boolean blocksWrites = status.syncTime() >= SLOW && status.blockedWrites() > 0;
    if (!status.isNormal() || !(blocksWrites || status.isSyncStalled())) {
      return;
    }
    ReceivedSpan span = node.latest();
    FindingKey key = node.node().findingKey(KindNames.SLOW_DISK);
    Episode episode = episodes.get(node.node());
    if (episode == null
        || (span.end() - episode.latest.end() > MAX_INTERRUPTION && !reporter.isOpen(key))) {
      episode = new Episode();
      episode.since = span.end() - status.syncTime();
      episodes.put(node.node(), episode);
    }
    episode.latest = span;
    episode.longest = Math.max(episode.longest, status.syncTime());
    episode.hasStalled |= status.isSyncStalled();
    episode.statuses++;
    if (episode.hasStalled || episode.statuses >= MIN_BLOCKED_SECONDS) {
      Sentence sentence = episode.hasStalled ? Sentence.SYNC_STALLS : Sentence.SYNC_BLOCKS_WRITES;
      reporter.report(
          new Detection(
              key,
              Confidence.VERY_LIKELY,
              episode.since,
              span.end(),
              sentence.with(node.name(), Duration.ofNanos(episode.longest)),
              List.of(span.ref())),
          KEEP_OPEN,
          span.at());
    }
  }

  void expire(long now) {
    episodes.values().removeIf(each -> now - each.latest.at() > KEEP_OPEN);
  }
}
