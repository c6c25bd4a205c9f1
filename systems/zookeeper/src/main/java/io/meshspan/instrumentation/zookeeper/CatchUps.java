package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.CatchUpMode;
import io.meshspan.api.raft.CatchUpSpan;
import io.meshspan.instrumentation.common.server.SpanReporter;

/** Reports {@code raft.catch_up}: a follower's or an observer's synchronization. Thread-safe. */
final class CatchUps {
  private record Attempt(long start, long leaderId, long epoch) {}

  private final QuorumPeerView peer;
  private final SpanReporter reporter;
  private Attempt attempt;
  private CatchUpMode mode;

  CatchUps(QuorumPeerView peer, SpanReporter reporter) {
    this.peer = peer;
    this.reporter = reporter;
  }

  /** {@code syncMode} is a constant of ZooKeeper's {@code SyncMode}. */
  synchronized void onMode(Object syncMode) {
    mode =
        switch (((Enum<?>) syncMode).name()) {
          case "DIFF" -> CatchUpMode.ENTRIES;
          case "SNAP" -> CatchUpMode.SNAPSHOT;
          case "TRUNC" -> CatchUpMode.TRUNCATION;
          default -> mode; // ZooKeeper sets NONE before the phase ends
        };
  }

  synchronized void onPhaseChange(ZabPhase phase) {
    if (attempt != null) {
      report(attempt, mode, phase);
    }
    boolean begins = phase == ZabPhase.SYNCHRONIZATION && !peer.isLeading();
    attempt =
        begins ? new Attempt(reporter.nanoTime(), peer.leaderId(), peer.acceptedEpoch()) : null;
    mode = null;
  }

  private void report(Attempt ended, CatchUpMode endedMode, ZabPhase next) {
    long end = reporter.nanoTime();
    reporter.submit(
        spans -> {
          CatchUpSpan span =
              spans
                  .raft(ended.start())
                  .catchUp(spans.identity().name())
                  .leaderId(spans.identity().nameOf(ended.leaderId()))
                  .term(ended.epoch())
                  .groupId(TracedServer.ENSEMBLE.id())
                  .protocol(TracedServer.ENSEMBLE.protocol());
          if (endedMode != null) {
            span.catchUpMode(endedMode);
          }
          if (next != ZabPhase.BROADCAST) {
            span.failed("lost the leader");
          }
          spans.end(span, end);
        });
  }
}
