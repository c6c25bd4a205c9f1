package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The content of a log entry: the request's trace context and the application's payload.
 *
 * <p>Version 1 of the encoding: four bytes magic ({@code F5 'M' 'S' 'E'}; F5 never occurs in
 * UTF-8), one byte version (1), two bytes length of the trace context (big endian), the context as
 * {@link TraceContext#toBytes()}, then the payload. Anything else is a payload without an envelope,
 * from a client without tracing.
 */
record Envelope(TraceContext cause, ByteString payload) {
  private static final byte[] MAGIC = {(byte) 0xF5, 'M', 'S', 'E'};
  private static final byte VERSION = 1;
  private static final int HEADER = MAGIC.length + 3;

  /** Decodes the content of a message or log entry. Never throws. */
  static Envelope of(ByteString content) {
    if (!hasHeader(content)) {
      return new Envelope(TraceContext.none(), content);
    }
    int length = ((content.byteAt(HEADER - 2) & 0xFF) << 8) | (content.byteAt(HEADER - 1) & 0xFF);
    if (content.size() < HEADER + length) {
      return new Envelope(TraceContext.none(), content);
    }
    TraceContext cause =
        TraceContext.fromBytes(content.substring(HEADER, HEADER + length).toByteArray());
    return cause.isPresent()
        ? new Envelope(cause, content.substring(HEADER + length))
        : new Envelope(TraceContext.none(), content);
  }

  /** Returns the trace context in an entry; absent without an envelope. */
  static TraceContext causeOf(LogEntryProto entry) {
    return entry.hasStateMachineLogEntry()
        ? of(entry.getStateMachineLogEntry().getLogData()).cause
        : TraceContext.none();
  }

  /**
   * Returns the trace context in a message of one of Ratis's own classes, as wrapped and received
   * messages are. Messages of an application's class are not read, because their {@code
   * getContent()} may serialize at each call.
   */
  static TraceContext causeOfRatisMessage(Message message) {
    return message != null && message.getClass().getName().startsWith(Message.class.getName())
        ? of(message.getContent()).cause
        : TraceContext.none();
  }

  static LogEntryProto unwrapped(LogEntryProto entry) {
    if (!entry.hasStateMachineLogEntry()) {
      return entry;
    }
    Envelope envelope = of(entry.getStateMachineLogEntry().getLogData());
    return envelope.isPresent()
        ? entry.toBuilder()
            .setStateMachineLogEntry(unwrapped(entry.getStateMachineLogEntry()))
            .build()
        : entry;
  }

  static StateMachineLogEntryProto unwrapped(StateMachineLogEntryProto entry) {
    Envelope envelope = of(entry.getLogData());
    return envelope.isPresent() ? entry.toBuilder().setLogData(envelope.payload).build() : entry;
  }

  static RaftClientRequest unwrapped(RaftClientRequest request) {
    Message message = request.getMessage();
    if (message == null || !of(message.getContent()).isPresent()) {
      return request;
    }
    // Copied field by field, because only Ratis 3.3 can copy a request.
    RaftClientRequest.Builder copy = RaftClientRequest.newBuilder();
    return (request.isToLeader()
            ? copy.setLeaderId(request.getServerId())
            : copy.setServerId(request.getServerId()))
        .setClientId(request.getClientId())
        .setGroupId(request.getRaftGroupId())
        .setCallId(request.getCallId())
        .setRepliedCallIds(request.getRepliedCallIds())
        .setType(request.getType())
        .setSlidingWindowEntry(request.getSlidingWindowEntry())
        .setRoutingTable(request.getRoutingTable())
        .setTimeoutMs(request.getTimeoutMs())
        .setMessage(TracedMessage.unwrap(message))
        .build();
  }

  boolean isPresent() {
    return cause.isPresent();
  }

  /** Encodes the envelope; returns the payload alone if there is no cause. */
  ByteString toBytes() {
    byte[] context = cause.toBytes();
    if (context.length == 0) {
      return payload;
    }
    byte[] head = new byte[HEADER + context.length];
    System.arraycopy(MAGIC, 0, head, 0, MAGIC.length);
    head[MAGIC.length] = VERSION;
    head[HEADER - 2] = (byte) (context.length >>> 8);
    head[HEADER - 1] = (byte) context.length;
    System.arraycopy(context, 0, head, HEADER, context.length);
    return ByteString.copyFrom(head).concat(payload);
  }

  private static boolean hasHeader(ByteString content) {
    if (content.size() < HEADER || content.byteAt(MAGIC.length) != VERSION) {
      return false;
    }
    for (int i = 0; i < MAGIC.length; i++) {
      if (content.byteAt(i) != MAGIC[i]) {
        return false;
      }
    }
    return true;
  }
}
