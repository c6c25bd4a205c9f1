package io.meshspan.model;

import java.time.Duration;

/** For how long a report describes the present. Times are epoch nanoseconds. */
public enum Freshness {
  /** A report that comes each second, through an exporter that sends every five. */
  BATCH(8),

  /** A member's status or view: three batches, so that a late one makes no figure flicker. */
  MEMBER(15),

  /** The newest report of a cluster, or of one of its nodes. */
  CLUSTER(30),

  /** Consumer groups are reported every ten seconds, and by a watcher less often. */
  CONSUMER_GROUP(40),

  /** Any span of a process. The agent reports resources every 30 s, and may miss one time. */
  PROCESS(65);

  private final long nanos;

  Freshness(int seconds) {
    nanos = Duration.ofSeconds(seconds).toNanos();
  }

  public long nanos() {
    return nanos;
  }

  /** The time after which a report is too old. */
  public long staleAt(long reportedAt) {
    return Math.min(reportedAt, Long.MAX_VALUE - nanos) + nanos;
  }

  public boolean isStale(long reportedAt, long now) {
    return now > staleAt(reportedAt);
  }
}
