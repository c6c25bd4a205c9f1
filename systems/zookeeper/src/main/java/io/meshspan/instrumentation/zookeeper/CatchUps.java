package io.meshspan.instrumentation.zookeeper;

import io.meshspan.api.raft.CatchUpMode;
import io.meshspan.api.raft.CatchUpSpan;
import io.meshspan.instrumentation.common.server.Reporter;

/** Reports {@code raft.catch_up}: a follower's or an observer's synchronization. Thread-safe. */
final class CatchUps {
  private record Attempt(long start, long leaderId, long epoch) {}

  private final Peer peer;
  private final Reporter reporter;
  private Attempt attempt;
  private CatchUpMode mode;

  CatchUps(Peer peer, Reporter reporter) {
    this.peer = peer;
    this.reporter = reporter;
  }

  /** Takes a constant of ZooKeeper's {@code SyncMode}. */
  synchronized void onMode(Object syncMode) {
    mode =
        switch (((Enum<?>) syncMode).name()) {
          case "DIFF" -> CatchUpMode.ENTRIES;
          case "SNAP" -> CatchUpMode.SNAPSHOT;
          case "TRUNC" -> CatchUpMode.TRUNCATION;
          default -> mode; // NONE comes before the end
        };
  }

  synchronized void onPhase(Phase phase) {
    if (attempt != null) {
      report(attempt, mode, phase);
    }
    boolean begins = phase == Phase.SYNCHRONIZATION && !peer.isLeading();
    attempt = begins ? new Attempt(System.nanoTime(), peer.leaderId(), peer.acceptedEpoch()) : null;
    mode = null;
  }

  private void report(Attempt ended, CatchUpMode how, Phase next) {
    long end = System.nanoTime();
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
          if (how != null) {
            span.catchUpMode(how);
          }
          if (next != Phase.BROADCAST) {
            span.failed("lost the leader");
          }
          spans.end(span, end);
        });
  }
}
