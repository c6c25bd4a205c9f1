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
 * A write of a traced request, recorded as {@code raft.write} when it ends: only then are its IDs
 * sure to be known. The span declares the alias to which the entry's replications and commits link.
 */
final class Write {
  private final Meshspan meshspan;
  private final SafeCallbacks callbacks;
  private final TraceContext request;
  private final RaftGroupId groupId;
  private final Instant startedAt = Instant.now();
  private volatile SpanAlias alias; // null until the IDs are known

  Write(Meshspan meshspan, SafeCallbacks callbacks, TraceContext request, RaftGroupId groupId) {
    this.meshspan = meshspan;
    this.callbacks = callbacks;
    this.request = request;
    this.groupId = groupId;
  }

  /** Without this call, a write that gets no reply does not lead to its entry. */
  void identify(ClientId clientId, long callId) {
    alias = Causes.write(clientId.toByteString(), callId);
  }

  /**
   * Records the write, once it has ended.
   *
   * @param result a reply, or the future of one
   * @param failure null unless the call threw
   */
  void sent(Object result, Throwable failure) {
    callbacks.run(
        () ->
            Outcomes.report(
                result, failure, (reply, thrown) -> callbacks.run(() -> record(reply, thrown))));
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
            .groupId(Member.name(groupId));
    Throwable failure = reply == null ? thrown : reply.getException();
    if (failure != null) {
      span.failed(failure);
    } else if (reply != null && reply.getLogIndex() >= 0) {
      span.logIndex(reply.getLogIndex());
    }
    span.close();
  }
}
