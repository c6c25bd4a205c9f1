package io.meshspan.model.consumers;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import java.util.Optional;

/**
 * How far a group is behind in one partition.
 *
 * @param committed -1 before the first commit
 * @param idleSeconds the time since the last commit for this partition; -1 if unknown
 * @param log empty if its leader does not report
 * @param nanos how long the oldest unread record has waited; 0 unless {@link #isBehind}
 * @param source how {@code nanos} was found
 */
public record PartitionLag(
    @JsonProperty("name") String partition,
    @Json.OmitUnknown @JsonProperty("committedOffset") long committed,
    @JsonProperty("member") Optional<GroupMember> owner,
    @JsonIgnore long idleSeconds,
    @JsonIgnore Optional<LogStatus> log,
    @JsonIgnore long nanos,
    @JsonIgnore AgeSource source) {
  /** Transaction markers have offsets, and a consumer may never commit past the last ones. */
  private static final int MAX_MARKERS = 10;

  /** How the age of the oldest unread record is known. */
  public enum AgeSource {
    /** The record has arrived between two reports of its log. */
    ARRIVAL,
    /** It is older than the reports, and a watcher has found its timestamp. */
    TIMESTAMP,
    /** It is older than the reports, and its age is derived from the rate of writes. */
    RATE,
    /** A watcher knows only that it is at least this old. */
    LOWER_BOUND,
    /** A watcher cannot tell the unread offsets from transaction markers and aborted records. */
    MAYBE_MARKERS
  }

  /** Whether {@link #nanos} is an estimate or a lower bound. */
  @JsonProperty("lagEstimated")
  public boolean isEstimate() {
    return source == AgeSource.RATE || isLowerBound();
  }

  @JsonProperty("lagLowerBound")
  public boolean isLowerBound() {
    return source == AgeSource.LOWER_BOUND || source == AgeSource.MAYBE_MARKERS;
  }

  public String topic() {
    return LogStatus.topicOf(partition);
  }

  /** Whether both offsets are known. Otherwise the lag is 0. */
  public boolean isKnown() {
    return committed >= 0 && log.isPresent();
  }

  /** The end of the log, or the committed offset if that is newer. */
  public long end() {
    return log.isPresent() ? Math.max(committed, log.get().end()) : committed;
  }

  /** The difference of the offsets, which includes markers and deleted records. */
  public long records() {
    return isKnown() ? end() - committed : 0;
  }

  /** The records that wait, without the markers and aborted records at the end of the log. */
  public long waiting() {
    return isKnown() ? Math.max(0, log.get().readable() - committed) : 0;
  }

  /**
   * A lag of one is usually a transaction marker, or a client that commits the last offset it read.
   */
  public boolean isBehind() {
    return waiting() > 1;
  }

  /** Whether the group stands at the first record of an open transaction. */
  @JsonProperty
  public boolean isAtOpenTransaction() {
    if (!isBehind()) {
      return false;
    }
    long stable = log.orElseThrow().stable();
    return stable < end() && committed <= stable && stable - committed <= MAX_MARKERS;
  }
}
