package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;

/**
 * Records applied entries as {@code raft.commit} spans. Entries are combined until the server has
 * applied all committed ones; the span links to the write of each. Every entry is in exactly one
 * span. A span ends when its last entry is applied. Thread-safe and non-blocking.
 */
final class CommitRecorder {
  /** The maximum age of a batch, which is then recorded even if entries are still being applied. */
  private static final Duration MAX_AGE = Duration.ofSeconds(10);

  private final GroupMember member;
  private final FlushTimer flushes;
  private final List<CommitBatch> unfinished = new ArrayList<>(); // guarded by this
  private CommitBatch current; // guarded by this

  CommitRecorder(GroupMember member, FlushTimer flushes) {
    this.member = member;
    this.flushes = flushes;
  }

  /** Starts an entry. Must be followed by {@link #ended}, on any thread. */
  CommitBatch begin(
      long term, long index, RaftPeerRole role, TraceContext cause, CommitBatch.Replay replay) {
    List<CommitBatch> complete = List.of();
    CommitBatch batch;
    synchronized (this) {
      if (current != null && !current.accepts(term, role)) {
        complete = sealCurrent();
      }
      if (current == null) {
        current = new CommitBatch(term, role);
        unfinished.add(current);
      }
      batch = current;
      batch.begin(index, cause, replay);
    }
    record(complete);
    return batch;
  }

  void ended(CommitBatch batch, Throwable failure) {
    List<CommitBatch> complete;
    synchronized (this) {
      batch.end(failure);
      complete = removeComplete();
    }
    record(complete);
  }

  /** Ends the current batch, once the application has been given all committed entries. */
  void caughtUp() {
    List<CommitBatch> complete;
    synchronized (this) {
      complete = sealCurrent();
    }
    record(complete);
  }

  /** Ends the current batch with the hash of the state after the entry at this index. */
  void endWithState(long index, String hash) {
    synchronized (this) {
      if (current != null) {
        current.setStateHash(index, hash);
      }
    }
    caughtUp();
  }

  /** Records batches that exceed the maximum age. */
  void sweep() {
    List<CommitBatch> overdue = new ArrayList<>();
    Instant before = Instant.now().minus(MAX_AGE);
    synchronized (this) {
      for (CommitBatch batch : unfinished) {
        if (batch.isOlderThan(before)) {
          overdue.add(batch);
        }
      }
      unfinished.removeAll(overdue);
      if (overdue.contains(current)) {
        current = null;
      }
    }
    record(overdue);
  }

  private List<CommitBatch> sealCurrent() {
    if (current != null) {
      current.seal();
      current = null;
    }
    return removeComplete();
  }

  private List<CommitBatch> removeComplete() {
    List<CommitBatch> complete = List.of();
    for (CommitBatch batch : unfinished) {
      if (batch.isComplete()) {
        complete = complete.isEmpty() ? new ArrayList<>() : complete;
        complete.add(batch);
      }
    }
    unfinished.removeAll(complete);
    return complete;
  }

  /** Called without the lock, because an exporter may be slow. */
  private void record(List<CommitBatch> batches) {
    for (CommitBatch batch : batches) {
      batch.record(member, flushes.take());
    }
  }
}
