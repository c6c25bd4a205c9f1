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
  record Source(long lastSeenAt, boolean isSilent) {
    /** A source that is there, but whose next span cannot be waited for. */
    public static final Source PRESENT = new Source(Long.MAX_VALUE, false);
  }

  /** Empty if the source has shut down, or is unknown. */
  Optional<Source> of(FindingReport report, long now);
}
