package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reports {@code raft.session_expiry} at the leader. Only a committed expiry counts: a deposed
 * leader that wakes from a pause expires sessions that live on under its successor. Thread-safe.
 */
final class SessionExpiries {
  private static final int CLOSE_SESSION = -11;

  private final AtomicInteger expiring = new AtomicInteger();
  private final Queue<Long> proposedZxids = new ConcurrentLinkedQueue<>();
  private final AtomicInteger committed = new AtomicInteger();
  private final Interval interval = new Interval(SpanReporter.SECOND);

  /** Called when a session has timed out, before the server closes it. */
  void onExpiring() {
    expiring.incrementAndGet();
  }

  /** Called for every proposal. {@code header} is its {@code TxnHeader}. */
  void onProposing(Object header) {
    // A client closes its session with the same transaction type, but with a cxid other than 0.
    if (expiring.get() > 0
        && ZkAccessors.TYPE.getLong(header) == CLOSE_SESSION
        && ZkAccessors.CXID.getLong(header) == 0) {
      expiring.decrementAndGet();
      proposedZxids.add(ZkAccessors.ZXID.getLong(header));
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

  /** Discards uncommitted expiries, since this server no longer leads. */
  void onPhaseChange() {
    expiring.set(0);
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
