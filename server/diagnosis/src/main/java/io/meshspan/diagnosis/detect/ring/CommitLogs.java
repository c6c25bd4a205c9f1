package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Episode;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.RingStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds {@code slow-disk}: a sync of a commit log that hangs, or slow ones that writes wait for.
 * One stall that delays no write is only a hint.
 */
final class CommitLogs {
  /** A status comes once a second. */
  private static final Limits BLOCKED =
      new Limits(
          Map.of(
              Limit.REPORTS,
              new Quantity(5, Quantity.Unit.NUMBER),
              Limit.GAP,
              new Quantity(2.5, Quantity.Unit.TIME)));

  /** A log may be synced only every ten seconds. */
  private static final long KEEP_OPEN = 15 * SECOND;

  /** A second stall within this time is no accident. */
  private static final long REPEAT = 3 * MINUTE;

  /** After a sync of this length, the next write will wait. */
  private static final long HANG = 30 * SECOND;

  private final Reporter reporter;
  private final Map<Node, Episode<RingNode>> episodes = new HashMap<>();
  private final Map<Node, RingNode> lastStalls = new HashMap<>();

  CommitLogs(Reporter reporter) {
    this.reporter = reporter;
  }

  void onStatus(RingNode node) {
    RingStatus status = node.status();
    if (!status.isNormal() || !(status.blockedWrites() > 0 || status.isSyncStalled())) {
      return;
    }
    FindingKey key = node.node().findingKey(KindNames.SLOW_DISK);
    if (status.syncTime() < reporter.limits(key).nanos(Limit.THRESHOLD)) {
      return;
    }
    ReceivedSpan span = node.latest();
    RingNode lastStall = status.isSyncStalled() ? lastStalls.put(node.node(), node) : null;
    boolean isHarmful =
        status.blockedWrites() > 0
            || status.droppedWrites() > 0
            || status.syncTime() >= HANG
            || (lastStall != null && !isSameSync(lastStall, node));

    Episode<RingNode> episode = episodes.get(node.node());
    if (episode == null || (episode.isOver(span.end(), BLOCKED) && !reporter.isOpen(key))) {
      episode = new Episode<>(span.end() - status.syncTime());
      episodes.put(node.node(), episode);
    }
    episode.add(node, span.end(), (double) status.syncTime(), BLOCKED);
    RingStatus worst = episode.worst().status();
    if (worst.isSyncStalled() || episode.hasLasted(BLOCKED) || reporter.isOpen(key)) {
      Sentence sentence =
          worst.isSyncStalled() ? Sentence.SYNC_STALLS : Sentence.SYNC_BLOCKS_WRITES;
      reporter.report(
          new Detection(
              key,
              isHarmful ? Confidence.VERY_LIKELY : Confidence.POSSIBLE,
              episode.since(),
              span.end(),
              sentence.with(node.name(), Duration.ofNanos(worst.syncTime())),
              List.of(span.ref())),
          KEEP_OPEN,
          span.at());
    }
  }

  /** A sync shows in each status until it ends, with a time that grows. */
  private static boolean isSameSync(RingNode earlier, RingNode later) {
    long growth = later.status().syncTime() - earlier.status().syncTime();
    return growth > 0 && later.latest().end() - earlier.latest().end() < later.status().syncTime();
  }

  void expire(long now) {
    lastStalls.values().removeIf(each -> now - each.latest().at() > REPEAT);
    episodes.values().removeIf(each -> now - each.latest().latest().at() > KEEP_OPEN);
  }
}
