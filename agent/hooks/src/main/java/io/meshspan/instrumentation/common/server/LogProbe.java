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

/** An entry that the leader traces from its proposal until all voters have it. Not thread-safe. */
final class LogProbe {
  private final LogEntry entry;
  private final long start;
  private final Set<String> pendingFollowers;
  private final Map<String, Long> acknowledgedAt = new HashMap<>();
  private boolean isCommitted;
  private long committedAt;

  LogProbe(LogEntry entry, long start, Set<String> followers) {
    this.entry = entry;
    this.start = start;
    this.pendingFollowers = followers;
  }

  long start() {
    return start;
  }

  void acknowledged(String followerId, long index, long now) {
    if (index >= entry.index() && pendingFollowers.remove(followerId)) {
      acknowledgedAt.put(followerId, now);
    }
  }

  void committed(long index, long now) {
    if (index >= entry.index() && !isCommitted) {
      isCommitted = true;
      committedAt = now;
    }
  }

  boolean isComplete() {
    return isCommitted && pendingFollowers.isEmpty();
  }

  /**
   * Records the trace. An uncommitted entry gets no {@code raft.commit} span, because the backend
   * takes that span as proof that the group makes progress.
   *
   * @param isOverdue true to report the followers that have not acknowledged the entry as
   *     unreachable
   */
  void record(NodeSpans spans, RaftGroupDescriptor group, long end, boolean isOverdue) {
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
    for (Map.Entry<String, Long> each : acknowledgedAt.entrySet()) {
      spans.end(
          replicationSpan(spans, group, parent, each.getKey()).outcome(ReplicationOutcome.MATCHED),
          each.getValue());
    }
    for (String follower : isOverdue ? pendingFollowers : Set.<String>of()) {
      spans.end(
          replicationSpan(spans, group, parent, follower).outcome(ReplicationOutcome.UNREACHABLE),
          end);
    }
  }

  private LogReplicationSpan replicationSpan(
      NodeSpans spans, RaftGroupDescriptor group, TraceContext parent, String follower) {
    RaftSpans raft =
        spans
            .raft(start)
            .continuing(parent)
            .linkedTo(spans.aliasOf(entry.key(group), follower).declaration());
    return withEntry(raft.logReplication(spans.identity().nameOf(follower)), group, entry);
  }

  static LogReplicationSpan withEntry(
      LogReplicationSpan span, RaftGroupDescriptor group, LogEntry entry) {
    return span.entriesCount(entry.count())
        .term(entry.term())
        .logIndex(entry.index())
        .groupId(group.id())
        .protocol(group.protocol());
  }
}
