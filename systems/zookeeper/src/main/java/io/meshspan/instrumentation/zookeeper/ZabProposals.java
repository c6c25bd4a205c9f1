package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.RaftRole;
import io.meshspan.instrumentation.common.server.LogEntry;
import io.meshspan.instrumentation.common.server.ReplicatedLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Follows proposals through the log. A probe is identified by its zxid and by the time that the
 * leader wrote into it, which every server reads alike. Thread-safe.
 */
final class Proposals {
  /** A probe that this follower has received and not yet flushed. */
  private record Received(Object request, LogEntry entry, long start) {}

  private final Peer peer;
  private final ReplicatedLog log;
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();

  Proposals(Peer peer, ReplicatedLog log) {
    this.peer = peer;
    this.log = log;
  }

  /** This leader is about to send a transaction, given by its {@code TxnHeader}. */
  void onProposing(Object header) {
    if (log.takeProbe(Fields.TIME.getLong(header))) {
      log.proposedProbe(entryOf(header), System.nanoTime(), peer.voters());
    }
  }

  void onAcknowledged(long followerId, long zxid) {
    log.acknowledged(followerId, Zxids.counter(zxid));
  }

  void onCommitted(long zxid) {
    log.committed(Zxids.counter(zxid));
  }

  /** This follower has queued a proposal for its disk. */
  void onReceived(Object request) {
    Object header = Fields.REQUEST_HEADER.get(request);
    if (log.takeProbe(Fields.TIME.getLong(header))) {
      received.add(new Received(request, entryOf(header), System.nanoTime()));
    }
  }

  /** This follower has flushed a proposal, and acknowledges it. */
  void onStored(Object request) {
    Received oldest = received.peek();
    if (oldest != null && oldest.request() == request && received.remove(oldest)) {
      log.storedProbe(oldest.entry(), oldest.start());
    }
  }

  /** What was not acknowledged before a change of the phase never will be. */
  void onPhase() {
    received.clear();
  }

  /** Reads how far the log has come, which an idle server's hooks would never tell. */
  void refresh(RaftRole role) {
    long epoch = peer.epoch();
    Object leader = role == RaftRole.LEADER ? peer.leader() : null;
    if (leader == null) {
      log.committed(Zxids.indexIn(epoch, Fields.LAST_APPLIED.getLong(peer.database())));
    } else {
      log.proposed(Zxids.indexIn(epoch, Fields.LAST_PROPOSED.getLong(leader)));
      log.committed(Zxids.indexIn(epoch, Fields.LAST_COMMITTED.getLong(leader)));
    }
  }

  private static LogEntry entryOf(Object header) {
    long zxid = Fields.ZXID.getLong(header);
    return new LogEntry(Zxids.epoch(zxid), Zxids.counter(zxid), 1, Fields.TIME.getLong(header));
  }
}
