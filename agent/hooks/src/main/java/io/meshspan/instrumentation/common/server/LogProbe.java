package io.meshspan.instrumentation.common.server;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.CommitEntriesSpan;
import io.meshspan.api.raft.LogReplicationSpan;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.RaftSpans;
import io.meshspan.api.raft.ReplicationOutcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** An entry that the leader traces, from its proposal until all voters have it. Not thread-safe. */
final class LogProbe {
  private final LogEntry entry;
  private final long start;
  private final Set<Long> waitingFor;
  private final Map<Long, Long> acknowledgedAt = new HashMap<>();
  private boolean isCommitted;
  private long committedAt;

  LogProbe(LogEntry entry, long start, Set<Long> followers) {
    this.entry = entry;
    this.start = start;
    this.waitingFor = followers;
  }

  long start() {
    return start;
  }

  void acknowledged(long followerId, long index) {
    if (index >= entry.index() && waitingFor.remove(followerId)) {
      acknowledgedAt.put(followerId, System.nanoTime());
    }
  }

  void committed(long index) {
    if (index >= entry.index() && !isCommitted) {
      isCommitted = true;
      committedAt = System.nanoTime();
    }
  }

  boolean isComplete() {
    return isCommitted && waitingFor.isEmpty();
  }

  /**
   * Records the trace. An entry that was not committed has no {@code raft.commit}, which would say
   * that the group works.
   *
   * @param isOverdue whether the followers that have not answered had time to
   */
  void record(NodeSpans spans, RaftGroup group, long end, boolean isOverdue) {
    TraceContext parent = TraceContext.none();
    if (isCommitted) {
      CommitEntriesSpan commit = spans.raft(start).commitEntries(entry.count(), entry.index());
      commit
          .term(entry.term())
          .role(RaftRole.LEADER)
          .groupId(group.id())
          .protocol(group.protocol());
      parent = commit.trace();
      spans.end(commit, committedAt);
    }
    for (Map.Entry<Long, Long> each : acknowledgedAt.entrySet()) {
      spans.end(
          copy(spans, group, parent, each.getKey()).outcome(ReplicationOutcome.MATCHED),
          each.getValue());
    }
    for (long follower : isOverdue ? waitingFor : Set.<Long>of()) {
      spans.end(copy(spans, group, parent, follower).outcome(ReplicationOutcome.UNREACHABLE), end);
    }
  }

  private LogReplicationSpan copy(
      NodeSpans spans, RaftGroup group, TraceContext parent, long follower) {
    RaftSpans raft =
        spans
            .raft(start)
            .continuing(parent)
            .linkedTo(spans.aliasOf(entry.key(group), follower).declaration());
    return describe(raft.logReplication(spans.identity().nameOf(follower)), group, entry);
  }

  static LogReplicationSpan describe(LogReplicationSpan span, RaftGroup group, LogEntry entry) {
    return span.entriesCount(entry.count())
        .term(entry.term())
        .logIndex(entry.index())
        .groupId(group.id())
        .protocol(group.protocol());
  }
}
