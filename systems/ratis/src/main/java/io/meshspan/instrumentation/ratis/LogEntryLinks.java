package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.propagation.TraceContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Creates the links between the spans of a client, a leader and its followers. The links are
 * aliases derived from ids that Ratis already stores or sends, so tracing adds no bytes to the log
 * or to requests.
 */
final class LogEntryLinks {
  /** The number of links that OpenTelemetry's SDK keeps per span. */
  static final int MAX_LINKS = 128;

  private LogEntryLinks() {}

  /**
   * The alias of a write. Ratis keeps both IDs across retries, and stores them in the entry for its
   * retry cache. The key is the client ID's 16 bytes, then the call ID's 8 in big-endian order.
   */
  static SpanAlias write(ByteString clientId, long callId) {
    return SpanAlias.of(
        ByteBuffer.allocate(clientId.size() + Long.BYTES)
            .put(clientId.asReadOnlyByteBuffer())
            .putLong(callId)
            .array());
  }

  /** The alias of the leader's span for an AppendEntries request that has entries. */
  static SpanAlias replication(AppendEntriesRequestProto request) {
    RaftRpcRequestProto rpc = request.getServerRequest();
    ByteString group = rpc.getRaftGroupId().getId();
    // Each appender restarts its call IDs, so the key also has the term and the index.
    return SpanAlias.of(
        ByteBuffer.allocate(group.size() + 3 * Long.BYTES + rpc.getReplyId().size())
            .put(group.asReadOnlyByteBuffer())
            .putLong(request.getLeaderTerm())
            .putLong(rpc.getCallId())
            .putLong(request.getEntries(request.getEntriesCount() - 1).getIndex())
            .put(rpc.getReplyId().asReadOnlyByteBuffer())
            .array());
  }

  /** Returns the link to the write that created an entry; absent for Ratis's own entries. */
  static TraceContext of(LogEntryProto entry) {
    if (!entry.hasStateMachineLogEntry()) {
      return TraceContext.none();
    }
    StateMachineLogEntryProto data = entry.getStateMachineLogEntry();
    Envelope envelope = Envelope.of(data.getLogData());
    if (envelope.isPresent() || data.getClientId().isEmpty()) {
      return envelope.cause();
    }
    return write(data.getClientId(), data.getCallId()).reference();
  }

  /**
   * Returns the links of a replication span: {@code first}, then the writes of the first entries.
   * The backend reads only the first link to find a span's sender.
   */
  static List<TraceContext> of(TraceContext first, AppendEntriesRequestProto request) {
    List<TraceContext> links = new ArrayList<>();
    links.add(first);
    for (int i = 0; i < request.getEntriesCount() && links.size() < MAX_LINKS; i++) {
      TraceContext cause = of(request.getEntries(i));
      if (cause.isPresent()) {
        links.add(cause);
      }
    }
    return links;
  }
}
