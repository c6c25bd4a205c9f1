package io.meshspan.query.analysis;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.store.model.SpanId;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** A commit of a send's topic, and how well it matches the send's record. */
public record CommitCandidate(@JsonIgnore ProducerSend send, @JsonIgnore PartitionCommit commit) {
  /** Orders the candidates of one cluster, the best first. */
  static final Comparator<CommitCandidate> IN_CLUSTER =
      Comparator.comparing(CommitCandidate::match)
          .thenComparingLong(each -> -each.overlap())
          .thenComparing(each -> each.commit.traceId().hex());

  /**
   * Orders the best candidates of several clusters. Offsets tell clusters apart better than times.
   */
  static final Comparator<CommitCandidate> AMONG_CLUSTERS =
      Comparator.comparing(CommitCandidate::match)
          .thenComparingLong(each -> each.offsetsAhead().map(Math::abs).orElse(Long.MAX_VALUE))
          .thenComparing(IN_CLUSTER);

  /** How far the clocks of a producer and a broker may differ. */
  private static final long MAX_SKEW = Duration.ofSeconds(2).toNanos();

  /** What the commit has in common with the record; the best first. */
  public enum Match {
    /** Its batch has the record's offset. */
    RECORD,
    /** It is of the record's partition: of another batch, if the send has an offset. */
    PARTITION,
    /** It is of the topic, and the send does not name its partition. */
    TOPIC,
    /** It is of another partition of the topic. */
    OTHER_PARTITION
  }

  @JsonProperty
  SpanId spanId() {
    return send.span().spanId();
  }

  @JsonProperty
  public Match match() {
    if (send.partition().isEmpty()) {
      return Match.TOPIC;
    }
    if (!isOfPartition()) {
      return Match.OTHER_PARTITION;
    }
    return offsetsAhead().equals(Optional.of(0L)) ? Match.RECORD : Match.PARTITION;
  }

  private boolean isOfPartition() {
    return send.partition().equals(Optional.of(commit.partitionId()));
  }

  /** Nanoseconds from the send to the commit: negative if that was earlier, 0 if they overlap. */
  @JsonProperty("gapNano")
  public long gap() {
    long distance = Math.max(0, -overlap());
    return commit.start() < send.span().startEpochNanos() ? -distance : distance;
  }

  /**
   * How long the record took to reach the leader's log, if that explains more of the send than the
   * commit does: it waited in the producer, on the network, or for a paused leader.
   */
  @JsonProperty("beforeAppendNano")
  public Optional<Long> waitBeforeAppend() {
    long wait = commit.start() - send.span().startEpochNanos();
    return match() == Match.RECORD && gap() == 0 && wait > commit.duration()
        ? Optional.of(wait)
        : Optional.empty();
  }

  /** Negative for a gap. */
  private long overlap() {
    return Math.min(commit.start() + commit.duration(), send.span().endEpochNanos())
        - Math.max(commit.start(), send.span().startEpochNanos());
  }

  /** From the record to the batch: negative if that is earlier in the log, 0 if it has it. */
  private Optional<Long> offsetsAhead() {
    if (!isOfPartition()
        || send.offset().isEmpty()
        || commit.firstOffset().isEmpty()
        || commit.lastOffset().isEmpty()) {
      return Optional.empty();
    }
    long offset = send.offset().get();
    long first = commit.firstOffset().get();
    return Optional.of(
        first > offset ? first - offset : Math.min(0, commit.lastOffset().get() - offset));
  }

  /** Offsets grow with time. If these do not, the record went to another cluster. */
  boolean contradictsSend() {
    long ahead = offsetsAhead().orElse(0L);
    return (ahead > 0 && send.span().startEpochNanos() - commit.start() > MAX_SKEW)
        || (ahead < 0 && commit.start() - send.span().endEpochNanos() > MAX_SKEW);
  }
}
