package io.meshspan.query.consumers;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.TimeRange;
import java.time.Duration;

/**
 * Keeps a {@link Checkpoint} of the present, so that the first query for {@link Consumers} is fast
 * too. It does so only while there are many groups. Not thread-safe.
 */
public final class ConsumerRefresh {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

  /** The web UI's default. With many groups, longer ranges are cut to less than this. */
  private static final long RANGE_NANOS = Duration.ofMinutes(15).toNanos();

  private static final long RECENT_NANOS = Duration.ofSeconds(20).toNanos();

  /** Those of about 150 groups. Fewer are replayed in a moment. */
  static final long MIN_RECENT_REPORTS = 300;

  /** Limits it to 2 % of a core, also if late reports force a whole replay each time. */
  private static final int PAUSE_FACTOR = 50;

  private record Client(StoreWarnings warnings) implements QueryClient {
    @Override
    public boolean isActive() {
      return true;
    }
  }

  private final QueryService queries;
  private long dueAt = System.nanoTime();

  public ConsumerRefresh(QueryService queries) {
    this.queries = queries;
  }

  /**
   * Advances the checkpoint unless it is too early. Returns the time from this start to the next.
   */
  public Duration run() {
    long started = System.nanoTime();
    if (started - dueAt < 0) { // the caller retries a failure at once
      return Duration.ofNanos(dueAt - started);
    }
    Duration interval = IDLE_INTERVAL;
    try {
      interval = advance() ? INTERVAL : IDLE_INTERVAL;
    } finally {
      dueAt = started + Math.max(interval.toNanos(), PAUSE_FACTOR * (System.nanoTime() - started));
    }
    return Duration.ofNanos(dueAt - started);
  }

  /** Returns false if there are few groups. */
  private boolean advance() {
    QueryService own = queries.askedBy(new Client(new StoreWarnings()));
    Checkpoints checkpoints = Checkpoints.of(own);
    long now = checkpoints.now();
    long settled = now - Checkpoints.SETTLE_NANOS;
    TimeRange recent = new TimeRange(settled - RECENT_NANOS, settled);
    if (ReportCounts.of(own, recent).total() < MIN_RECENT_REPORTS) {
      return false;
    }
    ConsumerScan.advance(own, new TimeRange(now - RANGE_NANOS, settled));
    return true;
  }
}
