package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.LogReplicationSpan;
import io.meshspan.api.raft.ReplicationOutcome;
import io.opentelemetry.api.trace.SpanKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/**
 * Records a leader's replication to one follower in one term: a {@code raft.log_replicate} span of
 * kind CLIENT for each AppendEntries request with entries. Ratis does not report abandoned
 * requests; they are detected when the same entries are sent again or the timeout has passed.
 * Thread-safe.
 */
final class ReplicationRecorder {
  /** Bounds memory. Ratis's own limit of requests in flight is lower. */
  private static final int MAX_OPEN = 1024;

  private final GroupMember member;
  private final long term;
  private final Duration timeout;
  private final Map<Long, OpenRequest> open = new ConcurrentHashMap<>();

  ReplicationRecorder(GroupMember member, long term, Duration timeout) {
    this.member = member;
    this.term = term;
    this.timeout = timeout;
  }

  /** Starts the span of a request with entries: CLIENT at the leader, SERVER at the follower. */
  static LogReplicationSpan start(
      GroupMember member, SpanKind kind, AppendEntriesRequestProto request) {
    // A link instead of a parent, since the span of a killed leader is never exported.
    SpanAlias alias = LogEntryLinks.replication(request);
    TraceContext first = kind == SpanKind.CLIENT ? alias.declaration() : alias.reference();
    return member
        .spans()
        .as(kind)
        .linkedTo(LogEntryLinks.of(first, request))
        .logReplication(request.getServerRequest().getReplyId().toStringUtf8())
        .nodeId(member.nodeId())
        .groupId(member.groupId())
        .entriesCount(request.getEntriesCount())
        .term(request.getLeaderTerm())
        .logIndex(lastIndex(request));
  }

  static ReplicationOutcome outcomeOf(AppendEntriesReplyProto reply) {
    return reply.getResult() == AppendResult.SUCCESS
        ? ReplicationOutcome.MATCHED
        : ReplicationOutcome.REJECTED;
  }

  private static long lastIndex(AppendEntriesRequestProto request) {
    return request.getEntries(request.getEntriesCount() - 1).getIndex();
  }

  long term() {
    return term;
  }

  /** Starts the span of a request with entries. */
  void sending(AppendEntriesRequestProto request) {
    long firstIndex = request.getEntries(0).getIndex();
    for (OpenRequest sent : open.values()) {
      if (sent.lastIndex >= firstIndex) {
        sent.abandon();
      }
    }
    if (open.size() < MAX_OPEN) {
      OpenRequest replaced =
          open.put(
              request.getServerRequest().getCallId(),
              new OpenRequest(start(member, SpanKind.CLIENT, request), lastIndex(request)));
      if (replaced != null) { // a restarted appender reuses call IDs
        replaced.end(null);
      }
    }
  }

  void responseReceived(AppendEntriesReplyProto reply) {
    OpenRequest sent = open.remove(reply.getServerReply().getCallId());
    if (sent != null) {
      sent.span.outcome(outcomeOf(reply)).close();
    }
  }

  /** Called when the follower has a higher term, and so rejects all open requests. */
  void deposed() {
    endWhere(sent -> true, ReplicationOutcome.REJECTED);
  }

  /** Ends requests that have exceeded Ratis's timeout. */
  void sweep() {
    Instant before = Instant.now().minus(timeout);
    endWhere(sent -> sent.startedAt.isBefore(before), ReplicationOutcome.UNREACHABLE);
  }

  /** Ends the open requests without an outcome, because replication has stopped. */
  void stopped() {
    endWhere(sent -> true, null);
  }

  private void endWhere(Predicate<OpenRequest> filter, ReplicationOutcome outcome) {
    open.forEach(
        (callId, sent) -> {
          if (filter.test(sent) && open.remove(callId, sent)) {
            sent.end(outcome);
          }
        });
  }

  /** A request without a response. */
  private static final class OpenRequest {
    private final Instant startedAt = Instant.now();
    private final LogReplicationSpan span;
    private final long lastIndex;
    private volatile Instant abandonedAt; // null if not abandoned

    private OpenRequest(LogReplicationSpan span, long lastIndex) {
      this.span = span;
      this.lastIndex = lastIndex;
    }

    private void abandon() {
      if (abandonedAt == null) {
        abandonedAt = Instant.now();
      }
    }

    /** {@code outcome} is null if it is unknown. */
    private void end(ReplicationOutcome outcome) {
      if (outcome != null) {
        span.outcome(outcome);
      }
      span.closeAt(abandonedAt);
    }
  }
}
