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
 * The links between the spans of a client, a leader and its followers. They are aliases of what
 * Ratis stores or sends anyway, so tracing adds no byte to the log or to a request.
 */
final class Causes {
  /** The number of links that OpenTelemetry's SDK keeps per span. */
  static final int MAX_LINKS = 128;

  private Causes() {}

  /**
   * The alias of a write. Ratis keeps both IDs over retries, and stores them in the entry for its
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
    // Call IDs start again with each appender, hence the term and the index.
    return SpanAlias.of(
        ByteBuffer.allocate(group.size() + 3 * Long.BYTES + rpc.getReplyId().size())
            .put(group.asReadOnlyByteBuffer())
            .putLong(request.getLeaderTerm())
            .putLong(rpc.getCallId())
            .putLong(request.getEntries(request.getEntriesCount() - 1).getIndex())
            .put(rpc.getReplyId().asReadOnlyByteBuffer())
            .array());
  }

  /** The link to the write of an entry; absent for Ratis's own entries. */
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
   * The links of a replication's span: the given one, then the writes of the first entries. The
   * backend reads only the first link to find a span's sender.
   */
  static List<TraceContext> of(TraceContext first, AppendEntriesRequestProto request) {
    List<TraceContext> causes = new ArrayList<>();
    causes.add(first);
    for (int i = 0; i < request.getEntriesCount() && causes.size() < MAX_LINKS; i++) {
      TraceContext cause = of(request.getEntries(i));
      if (cause.isPresent()) {
        causes.add(cause);
      }
    }
    return causes;
  }
}
