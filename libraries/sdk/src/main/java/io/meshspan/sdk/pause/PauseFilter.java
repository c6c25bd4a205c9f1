package io.meshspan.sdk.pause;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Selects the pauses to report: those that reach the threshold, at most one a second. More are
 * summed up. So are short pauses that leave the process less than half of its time, as in a storm
 * of collections. Not thread-safe.
 */
final class PauseFilter {
  private static final long REPORT_INTERVAL = TimeUnit.SECONDS.toNanos(1);

  private final long threshold;
  private long lastWake;
  private long nextReport;

  /** Pauses of consecutive sleeps; null if the last sleep had none. */
  private Pause series;

  /** Waits for its report; null if none does. */
  private Pause pending;

  PauseFilter(long thresholdNanos, long now) {
    threshold = thresholdNanos;
    lastWake = now;
    nextReport = now;
  }

  /** Whether no pause is held. Sleeps without a pause need not be added then. */
  boolean isEmpty() {
    return series == null && pending == null;
  }

  /** Takes the pause of a sleep that began at this time, however short the pause is. */
  void add(Pause pause, long slept) {
    boolean counts =
        pause.stoodStill() >= threshold || 2 * pause.stoodStill() > pause.end() - slept;
    lastWake = pause.end();
    if (series != null
        && (!counts || (series.length() >= REPORT_INTERVAL && series.stoodStill() >= threshold))) {
      endSeries();
    }
    if (counts) {
      series = series == null ? pause : series.followedBy(pause);
    }
  }

  private void endSeries() {
    if (series != null && series.stoodStill() >= threshold) {
      pending = pending == null ? series : pending.followedBy(series);
    }
    series = null;
  }

  /** The pause that may be reported now. It stays until {@link #onReported}. */
  Optional<Pause> due() {
    return pending == null || lastWake - nextReport < 0 ? Optional.empty() : Optional.of(pending);
  }

  void onReported() {
    pending = null;
    nextReport = lastWake + REPORT_INTERVAL;
  }

  /** What is left to report at shutdown. */
  Optional<Pause> remainder() {
    endSeries();
    return Optional.ofNullable(pending);
  }
}
