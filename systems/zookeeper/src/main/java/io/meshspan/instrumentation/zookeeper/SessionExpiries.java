package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reports {@code raft.session_expiry} at the leader. Only a committed expiry counts: a deposed
 * leader that wakes from a pause expires sessions that live on under its successor. Thread-safe.
 */
final class SessionExpiries {
  private static final int CLOSE_SESSION = -11;

  private final AtomicInteger decided = new AtomicInteger();
  private final Queue<Long> proposedZxids = new ConcurrentLinkedQueue<>();
  private final AtomicInteger committed = new AtomicInteger();
  private final Interval interval = new Interval(Reporter.SECOND);

  /** The server has not heard of a session in time, and is about to close it. */
  void onExpiring() {
    decided.incrementAndGet();
  }

  /** Takes the {@code TxnHeader} of any proposal. */
  void onProposing(Object header) {
    // Clients close sessions with the same transaction, but number their requests.
    if (decided.get() > 0
        && Fields.TYPE.getLong(header) == CLOSE_SESSION
        && Fields.CXID.getLong(header) == 0) {
      decided.decrementAndGet();
      proposedZxids.add(Fields.ZXID.getLong(header));
    }
  }

  void onCommitted(long zxid) {
    Long oldest = proposedZxids.peek();
    while (oldest != null && oldest <= zxid) {
      proposedZxids.poll();
      if (oldest == zxid) {
        committed.incrementAndGet();
      }
      oldest = proposedZxids.peek();
    }
  }

  /** The leader that decided is gone. */
  void onPhase() {
    decided.set(0);
    proposedZxids.clear();
  }

  void report(NodeSpans spans) {
    if (committed.get() > 0 && interval.isDue(spans.now())) {
      spans.end(
          spans
              .raft(spans.now())
              .sessionExpiry(committed.getAndSet(0))
              .groupId(TracedServer.ENSEMBLE.id())
              .protocol(TracedServer.ENSEMBLE.protocol()),
          spans.now());
    }
  }
}
