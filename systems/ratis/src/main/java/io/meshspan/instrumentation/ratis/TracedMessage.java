package io.meshspan.instrumentation.ratis;

import io.meshspan.api.propagation.TraceContext;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Stores the trace context of a request in the replicated message, in an envelope. A state machine
 * can then continue the request's trace with {@link RatisTracing#requestOf}. To only link a request
 * to its commits, use {@link TracedWrites}, which stores nothing.
 *
 * <pre>{@code
 * client.io().send(TracedMessage.wrap(Message.valueOf("transfer 7 from a to b")));
 * }</pre>
 *
 * <p><b>The envelope stays in the Raft log.</b> Every server must remove it with {@link
 * RatisTracing#traced}, from before the first wrapped message until a snapshot covers the last one.
 */
public final class TracedMessage {
  private TracedMessage() {}

  /** Adds the context of the current span; returns the message itself if there is none. */
  public static Message wrap(Message message) {
    return wrap(message, TraceContext.current());
  }

  /**
   * Adds a trace context; returns the message itself if the context is absent or the message
   * already has one.
   */
  public static Message wrap(Message message, TraceContext cause) {
    Envelope envelope = Envelope.of(message.getContent());
    if (cause == null || !cause.isPresent() || envelope.isPresent()) {
      return message;
    }
    ByteString wrapped = new Envelope(cause, message.getContent()).toBytes();
    return Message.valueOf(wrapped, message::toString);
  }

  /** The message's trace context; absent if it has none. */
  public static TraceContext causeOf(Message message) {
    return Envelope.of(message.getContent()).cause();
  }

  /** The message without its envelope. */
  public static Message unwrap(Message message) {
    Envelope envelope = Envelope.of(message.getContent());
    return envelope.isPresent() ? Message.valueOf(envelope.payload(), message::toString) : message;
  }
}
