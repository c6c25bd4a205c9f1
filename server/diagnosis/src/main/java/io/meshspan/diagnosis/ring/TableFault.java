package io.meshspan.diagnosis.ring;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.TableStatus;
import java.time.Duration;
import java.util.List;

/**
 * The faults of a table, and when each is reported. One that may be a single query or a short burst
 * is only possible at first, and so fires no alert.
 */
enum TableFault {
  TOMBSTONE_READS(KindNames.TOMBSTONE_READS),
  HOT_PARTITION(KindNames.HOT_PARTITION),
  LARGE_PARTITION(KindNames.LARGE_PARTITION),
  COMPACTION_BACKLOG(KindNames.COMPACTION_BACKLOG);

  private static final int MIN_REPORTS = 3;
  private static final long BURST = 30 * SECOND;

  /** A repair or a bulk load leaves a backlog for some minutes. */
  private static final long LASTING_BACKLOG = 15 * MINUTE;

  private static final long MIN_GAP = 10 * SECOND;

  /** A query over tombstones may be a job that runs only now and then. */
  private static final long RARE_QUERY = 5 * MINUTE;

  final String kind;

  TableFault(String kind) {
    this.kind = kind;
  }

  /** Returns how bad the fault is, or 0 if the table does not have it. */
  long size(TableStatus status) {
    return switch (this) {
      case TOMBSTONE_READS -> status.hasTombstoneReads() ? status.tombstoneReads() : 0;
      case HOT_PARTITION -> status.hasHotPartition() ? status.hotRate() : 0;
      case LARGE_PARTITION -> status.hasLargePartition() ? status.largeSize() : 0;
      case COMPACTION_BACKLOG -> status.hasCompactionBacklog() ? status.pendingCompactions() : 0;
    };
  }

  /** Returns false if the load has moved to another partition, or the backlog shrinks. */
  boolean continues(TableEpisode episode, TableStatus next) {
    return switch (this) {
      case HOT_PARTITION -> next.hotToken().equals(episode.status().hotToken());
      case COMPACTION_BACKLOG ->
          size(next) >= Math.max(episode.firstSize(), episode.peakSize() * 4 / 5);
      case TOMBSTONE_READS, LARGE_PARTITION -> true;
    };
  }

  boolean isConfirmed(TableEpisode episode) {
    return switch (this) {
      case TOMBSTONE_READS, HOT_PARTITION -> episode.reports() >= MIN_REPORTS;
      case LARGE_PARTITION -> true;
      case COMPACTION_BACKLOG -> episode.duration() >= MINUTE;
    };
  }

  /** Returns the time without a report after which an episode is over. */
  long maxGap(TableEpisode episode) {
    return switch (this) {
      case TOMBSTONE_READS ->
          isConfirmed(episode)
              ? Math.min(RARE_QUERY, Math.max(MIN_GAP, 5 * episode.duration() / episode.reports()))
              : RARE_QUERY;
      case HOT_PARTITION -> MIN_GAP;
      case LARGE_PARTITION, COMPACTION_BACKLOG -> MINUTE;
    };
  }

  Confidence confidence(TableEpisode episode) {
    return switch (this) {
      case TOMBSTONE_READS ->
          episode.duration() >= BURST || episode.status().abortedReads() > 0
              ? Confidence.CERTAIN
              : Confidence.POSSIBLE;
      case HOT_PARTITION -> episode.duration() >= BURST ? Confidence.LIKELY : Confidence.POSSIBLE;
      case LARGE_PARTITION -> Confidence.CERTAIN;
      case COMPACTION_BACKLOG ->
          episode.duration() >= LASTING_BACKLOG ? Confidence.LIKELY : Confidence.POSSIBLE;
    };
  }

  Statement describe(TableEpisode worst, List<Node> nodes) {
    TableStatus status = worst.status();
    Node node = worst.latest().node();
    return switch (this) {
      case TOMBSTONE_READS ->
          status.abortedReads() > 0
              ? Sentence.TOMBSTONE_READS_ABORTED.with(status.table(), node)
              : Sentence.TOMBSTONE_READS.with(
                  status.table(),
                  status.tombstoneLimit() < 0 ? "the limit of" : status.tombstoneLimit(),
                  nodes);
      case HOT_PARTITION ->
          Sentence.HOT_PARTITION.with(
              status.table(),
              token(status.hotToken()),
              status.hotRate(),
              Texts.percent(
                  (double) status.hotRate() / Math.max(status.hotRate(), status.requestRate())),
              node);
      case LARGE_PARTITION ->
          Sentence.LARGE_PARTITION.with(
              status.table(), token(status.largeToken()), status.largeSize() >> 20, node);
      case COMPACTION_BACKLOG ->
          Sentence.COMPACTION_BACKLOG.with(
              status.table(),
              worst.size(),
              node,
              Duration.ofNanos(worst.duration()),
              worst.firstSize());
    };
  }

  private static String token(String token) {
    return token.isEmpty() ? "" : " (token " + token + ")";
  }
}
