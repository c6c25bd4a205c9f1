package io.meshspan.backend.family;

import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Span;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Compares arriving spans with the registry, and their times with this clock. Thread-safe. */
public final class LiveLint {
  /** No span arrives before its end. The diagnosis finds smaller offsets, from calls. */
  static final long MAX_AHEAD = 5 * Times.SECOND;

  /** Batching, tail sampling and a Collector's retries delay spans by up to this time. */
  private static final long MAX_BEHIND = 5 * Times.MINUTE;

  /** Long enough to notice the mistake of a rare span, such as an election. */
  private static final long KEEP = Times.HOUR;

  private final LintLog log;
  private final InstantSource clock;
  private volatile long expiredAt;

  public LiveLint(Families families, InstantSource clock) {
    this.log = new LintLog(families, /* allowsUndeclared= */ false);
    this.clock = clock;
  }

  /** Checks a batch that has just arrived. */
  public void observe(List<Span> batch) {
    long now = expire();
    int next = 0;
    while (next < batch.size()) {
      int first = next;
      Span newest = batch.get(first);
      while (next < batch.size() && batch.get(next).resource().equals(newest.resource())) {
        Span span = batch.get(next++);
        log.check(span, now);
        if (timeOf(span) - now > MAX_AHEAD) {
          String ahead = Times.text(timeOf(span) - now);
          log.addClock(span, 1, "its clock is at least " + ahead + " ahead of the backend's", now);
        }
        newest = timeOf(span) > timeOf(newest) ? span : newest;
      }
      long late = now - timeOf(newest);
      if (late > MAX_BEHIND && !LintLog.hasWrongUnit(newest.startEpochNanos())) {
        String causes = " late: a clock that is behind, a backlog or an import";
        log.addClock(newest, next - first, "spans arrive " + Times.text(late) + causes, now);
      }
    }
  }

  private static long timeOf(Span span) {
    return span.startEpochNanos() + span.durationNanos();
  }

  /** The problems of the last hour, and the numbers of spans since the start. */
  public LintReport report() {
    expire();
    return log.report();
  }

  /** Forgets old problems, at most once a minute, and returns the time. */
  private long expire() {
    long now = ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
    if (Math.abs(now - expiredAt) > Times.MINUTE) {
      expiredAt = now;
      log.expire(now - KEEP);
    }
    return now;
  }
}
