package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.CommitEntriesSpan;
import io.meshspan.api.raft.RaftRole;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.OptionalDouble;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;

/**
 * Consecutively applied entries, which become one {@code raft.commit} span. Guarded by {@link
 * CommitRecorder}.
 */
final class CommitBatch {
  private final Instant startedAt = Instant.now();
  private final long term;
  private final RaftPeerRole role;
  private final Set<TraceContext> causes = new LinkedHashSet<>();
  private Instant lastEnd = startedAt;
  private Throwable failure;
  private String stateHash;
  private long entries;
  private long replayed;
  private long lastIndex;
  private int running;
  private boolean sealed;

  CommitBatch(long term, RaftPeerRole role) {
    this.term = term;
    this.role = role;
  }

  boolean accepts(long entryTerm, RaftPeerRole entryRole) {
    return !sealed
        && term == entryTerm
        && role == entryRole
        && causes.size() < LogEntryLinks.MAX_LINKS;
  }

  void begin(long index, TraceContext cause, Replay replay) {
    entries++;
    running++;
    lastIndex = index;
    if (cause.isPresent()) {
      causes.add(cause);
    }
    if (replay == Replay.FROM_OWN_LOG) {
      replayed++;
    }
  }

  void end(Throwable error) {
    running--;
    lastEnd = Instant.now();
    if (failure == null) {
      failure = error;
    }
  }

  void setStateHash(long index, String hash) {
    stateHash = index == lastIndex ? hash : null;
  }

  void seal() {
    sealed = true;
  }

  boolean isComplete() {
    return sealed && running == 0;
  }

  boolean isOlderThan(Instant time) {
    return startedAt.isBefore(time);
  }

  void record(GroupMember member, OptionalDouble flushSeconds) {
    CommitEntriesSpan span =
        member
            .spans()
            .linkedTo(causes)
            .startedAt(startedAt)
            .commitEntries(entries, lastIndex)
            .nodeId(member.nodeId())
            .term(term)
            .groupId(member.groupId());
    if (role == RaftPeerRole.LEADER || role == RaftPeerRole.FOLLOWER) {
      span.role(role == RaftPeerRole.LEADER ? RaftRole.LEADER : RaftRole.FOLLOWER);
    }
    flushSeconds.ifPresent(span::logFlushTime);
    if (replayed > 0) {
      span.entriesReplayed(replayed);
    }
    if (stateHash != null) {
      span.stateHash(stateHash);
    }
    if (failure != null) {
      span.failed(failure);
    }
    span.closeAt(running == 0 ? lastEnd : Instant.now());
  }

  /** The origin of an applied entry. */
  enum Replay {
    /** The entry was in this server's log when the server started. */
    FROM_OWN_LOG,
    /** The entry arrived later, or its origin is unknown. */
    UNKNOWN
  }
}
