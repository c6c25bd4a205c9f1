package io.meshspan.instrumentation.ratis;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;

/**
 * Called by the instrumented methods of state machines, with an argument that may have an envelope.
 */
public final class RatisEnvelopeHooks {
  private RatisEnvelopeHooks() {}

  /**
   * Returns the argument itself unless it has an envelope. Nested envelopes are all removed, so
   * that the result does not depend on how many instrumented methods an argument passes.
   */
  @SuppressWarnings("ReferenceEquality") // an argument without an envelope is not copied
  public static Object unwrapped(Object argument) {
    Object outer;
    Object inner = argument;
    do {
      outer = inner;
      inner = unwrappedOnce(outer);
    } while (inner != outer);
    return inner;
  }

  private static Object unwrappedOnce(Object argument) {
    if (argument instanceof LogEntryProto entry) {
      return Envelope.unwrapped(entry);
    }
    if (argument instanceof StateMachineLogEntryProto entry) {
      return Envelope.unwrapped(entry);
    }
    if (argument instanceof RaftClientRequest request) {
      return Envelope.unwrapped(request);
    }
    return argument instanceof Message query && Envelope.causeOfRatisMessage(query).isPresent()
        ? TracedMessage.unwrap(query)
        : argument;
  }
}
