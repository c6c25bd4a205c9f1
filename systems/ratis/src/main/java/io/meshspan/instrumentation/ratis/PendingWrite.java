package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.WriteSpan;
import java.time.Instant;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * A write in a traced request. It is recorded as {@code raft.write} when it ends, because its IDs
 * may be unknown until then. The span declares the alias that the entry's replication and commit
 * spans link to.
 */
final class PendingWrite {
  private final Meshspan meshspan;
  private final RatisErrorGuard guard;
  private final TraceContext request;
  private final RaftGroupId groupId;
  private final Instant startedAt = Instant.now();
  private volatile SpanAlias alias; // null until the IDs are known

  PendingWrite(
      Meshspan meshspan, RatisErrorGuard guard, TraceContext request, RaftGroupId groupId) {
    this.meshspan = meshspan;
    this.guard = guard;
    this.request = request;
    this.groupId = groupId;
  }

  /** Sets the IDs early, so that a write without a reply is still linked to its entry. */
  void identify(ClientId clientId, long callId) {
    alias = LogEntryLinks.write(clientId.toByteString(), callId);
  }

  /**
   * Records the write when its result is complete.
   *
   * @param result a reply, or the future of one
   * @param failure null unless the call threw
   */
  void sent(Object result, Throwable failure) {
    guard.run(
        () ->
            CallResults.report(
                result, failure, (reply, thrown) -> guard.run(() -> record(reply, thrown))));
  }

  private void record(Object result, Throwable thrown) {
    RaftClientReply reply = result instanceof RaftClientReply each ? each : null;
    if (alias == null && reply != null) {
      identify(reply.getClientId(), reply.getCallId());
    }
    WriteSpan span =
        meshspan
            .raft()
            .continuing(request)
            .detached()
            .startedAt(startedAt)
            .linkedTo(alias == null ? TraceContext.none() : alias.declaration())
            .write()
            .groupId(GroupMember.groupIdOf(groupId));
    Throwable failure = reply == null ? thrown : reply.getException();
    if (failure != null) {
      span.failed(failure);
    } else if (reply != null && reply.getLogIndex() >= 0) {
      span.logIndex(reply.getLogIndex());
    }
    span.close();
  }
}
