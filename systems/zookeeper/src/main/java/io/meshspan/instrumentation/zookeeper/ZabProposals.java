package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.RaftRole;
import io.meshspan.instrumentation.common.server.LogEntry;
import io.meshspan.instrumentation.common.server.ReplicatedLog;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Traces proposals through the log. A probe is identified by its zxid and by the timestamp that the
 * leader wrote into it; both are the same on every server. Thread-safe.
 */
final class ZabProposals {
  /** A probe that this follower has received and not yet flushed. */
  private record Received(Object request, LogEntry entry, long start) {}

  private final QuorumPeerView peer;
  private final SpanReporter reporter;
  private final ReplicatedLog log;
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();

  ZabProposals(QuorumPeerView peer, SpanReporter reporter, ReplicatedLog log) {
    this.reporter = reporter;
    this.peer = peer;
    this.log = log;
  }

  /** Called before this leader sends a transaction. {@code header} is its {@code TxnHeader}. */
  void onProposing(Object header) {
    if (log.takeProbe(ZkAccessors.TIME.getLong(header))) {
      log.probeProposed(entryOf(header), reporter.nanoTime(), peer.voters());
    }
  }

  void onAcknowledged(long followerId, long zxid) {
    if (log.hasProbes()) {
      log.acknowledged(Long.toString(followerId), Zxids.counter(zxid));
    }
  }

  void onCommitted(long zxid) {
    log.committed(Zxids.counter(zxid));
  }

  /** Called when this follower queues a proposal for its disk. */
  void onReceived(Object request) {
    Object header = ZkAccessors.REQUEST_HEADER.get(request);
    if (log.takeProbe(ZkAccessors.TIME.getLong(header))) {
      received.add(new Received(request, entryOf(header), reporter.nanoTime()));
    }
  }

  /** Called when this follower has flushed a proposal, before it sends the acknowledgement. */
  void onStored(Object request) {
    Received oldest = received.peek();
    if (oldest != null && oldest.request() == request && received.remove(oldest)) {
      log.probeStored(oldest.entry(), oldest.start());
    }
  }

  /** Proposals that are unacknowledged when the phase changes are never acknowledged. */
  void onPhaseChange() {
    received.clear();
  }

  /** Reads the proposed and committed indexes, since an idle server calls no hook. */
  void refresh(RaftRole role) {
    long epoch = peer.epoch();
    Object leader = role == RaftRole.LEADER ? peer.leader() : null;
    if (leader == null) {
      log.committed(Zxids.indexIn(epoch, ZkAccessors.LAST_APPLIED.getLong(peer.database())));
    } else {
      log.proposed(Zxids.indexIn(epoch, ZkAccessors.LAST_PROPOSED.getLong(leader)));
      log.committed(Zxids.indexIn(epoch, ZkAccessors.LAST_COMMITTED.getLong(leader)));
    }
  }

  private static LogEntry entryOf(Object header) {
    long zxid = ZkAccessors.ZXID.getLong(header);
    return new LogEntry(
        Zxids.epoch(zxid), Zxids.counter(zxid), 1, ZkAccessors.TIME.getLong(header));
  }
}
