package io.meshspan.diagnosis.finding;

import java.util.Optional;

/** Knows the senders whose spans would show that a fault has ended. */
public interface Sources {
  /**
   * The senders of one finding.
   *
   * @param lastSeenAt when their latest span arrived
   * @param isSilent whether that is unusually long ago
   */
  record Source(long lastSeenAt, boolean isSilent) {}

  /** Empty if no more spans are expected, for example after a graceful shutdown. */
  Optional<Source> of(FindingReport report, long now);
}
