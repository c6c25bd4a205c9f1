package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/** Traces one server's member of a Raft group. Thread-safe; never throws into Ratis or blocks. */
final class DivisionTracing {
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final SafeCallbacks callbacks;
  private final RaftServer server; // null before the state machine is initialized
  private final RaftGroupId groupId;
  private final ReplicationTracing replicationTracing;
  private final FlushTimer flushes = new FlushTimer();
  private final CommitRecorder commits;
  private final ElectionRecorder elections;
  private final AtomicLong lastIndexAtStart = new AtomicLong(UNKNOWN);
  private volatile RaftServer.Division division; // looked up lazily

  DivisionTracing(
      Meshspan meshspan,
      String nodeId,
      SafeCallbacks callbacks,
      RaftServer server,
      RaftGroupId groupId,
      ReplicationTracing replicationTracing) {
    this.callbacks = callbacks;
    this.server = server;
    this.groupId = groupId;
    this.replicationTracing = replicationTracing;
    String group = groupId == null ? "" : groupId.toString();
    this.commits = new CommitRecorder(meshspan, nodeId, group, flushes);
    this.elections = new ElectionRecorder(meshspan, nodeId, group);
  }

  // --- applying
  // ----------------------------------------------------------------------------------------

  /** The application is about to apply an entry. */
  Apply applying(LogEntryProto entry, RaftPeerRole role) {
    Apply apply = new Apply();
    callbacks.run(
        () ->
            apply.batch =
                commits.begin(
                    entry.getTerm(),
                    entry.getIndex(),
                    role,
                    Envelope.causeOf(entry),
                    replay(entry.getIndex())));
    return apply;
  }

  /** Entries up to this index have been passed to the application. */
  void appliedUpTo(long index) {
    callbacks.run(
        () -> {
          Optional<RaftServer.Division> member = division();
          if (member.isEmpty() || member.get().getRaftLog().getLastCommittedIndex() <= index) {
            commits.caughtUp();
          }
        });
  }

  /**
   * New entries may arrive from now on, so that the log's current end is that of the server's
   * start. Only the first call has an effect.
   */
  void entriesMayArrive() {
    if (lastIndexAtStart.get() == UNKNOWN) {
      callbacks.run(
          () ->
              division()
                  .map(member -> member.getRaftLog().getNextIndex() - 1)
                  .ifPresent(last -> lastIndexAtStart.compareAndSet(UNKNOWN, last)));
    }
  }

  private CommitBatch.Replay replay(long index) {
    long last = lastIndexAtStart.get();
    // Before new entries can arrive, all applied ones are old.
    boolean isOld = last == UNKNOWN ? replicationTracing == ReplicationTracing.ON : index <= last;
    return isOld ? CommitBatch.Replay.FROM_OWN_LOG : CommitBatch.Replay.UNKNOWN;
  }

  /** Returns whether the flush is measured, so that {@link #pollFlush} must be called. */
  boolean flushStarted(long index) {
    return server != null && flushes.start(index, System.nanoTime());
  }

  /** Returns whether the measured flush is still running. */
  boolean pollFlush() {
    if (flushes.isRunning()) {
      try {
        RaftLog log = division().orElseThrow().getRaftLog();
        flushes.observe(log.getFlushIndex(), log.getNextIndex(), System.nanoTime());
      } catch (IOException | RuntimeException e) { // the server is starting or closed
        flushes.cancel();
      }
    }
    return flushes.isRunning();
  }

  // --- elections
  // ---------------------------------------------------------------------------------------

  ElectionRecorder elections() {
    return elections;
  }

  void becameLeader() {
    entriesMayArrive();
    callbacks.run(
        () -> division().ifPresent(member -> elections.won(member.getInfo().getCurrentTerm())));
  }

  void leaderChanged() {
    settleElection();
  }

  /** Records the end of an election that Ratis has finished. */
  void settleElection() {
    if (elections.isOpen()) {
      callbacks.run(() -> division().ifPresent(member -> elections.settle(member.getInfo())));
    }
  }

  // --- life cycle
  // --------------------------------------------------------------------------------------

  void sweep() {
    callbacks.run(commits::sweep);
    settleElection();
  }

  void closed() {
    callbacks.run(commits::caughtUp);
    callbacks.run(elections::abandoned);
  }

  private Optional<RaftServer.Division> division() throws IOException {
    if (division == null && server != null) {
      division = server.getDivision(groupId);
    }
    return Optional.ofNullable(division);
  }

  /**
   * Whether replication is traced, too, which is needed to distinguish old entries from new ones.
   */
  enum ReplicationTracing {
    ON,
    OFF
  }

  /** An entry that is being applied. */
  final class Apply {
    private volatile CommitBatch batch; // null if tracing failed

    private Apply() {}

    /** The failure is null if the entry was applied. */
    void ended(Throwable failure) {
      CommitBatch started = batch;
      if (started != null) {
        callbacks.run(() -> commits.ended(started, failure));
      }
    }
  }
}
