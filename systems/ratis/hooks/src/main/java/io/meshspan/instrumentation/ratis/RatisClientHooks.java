package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.util.function.LongConsumer;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;

/** Called by the instrumented classes of Ratis's client. */
public final class RatisClientHooks {
  private static final RatisErrorGuard GUARD = new RatisErrorGuard();

  /** The write that this thread is sending, until Ratis has given it a call ID. */
  private static final ThreadLocal<LongConsumer> AWAITING_ID = new ThreadLocal<>();

  /** Set while this thread is in the application's own {@link TracedWrites}. */
  private static final ThreadLocal<Boolean> IN_LIBRARY = new ThreadLocal<>();

  private RatisClientHooks() {}

  /** Returns the argument of {@link #sent}. */
  public static Object sending(RaftClient client, RaftClientRequest.Type type, Message message) {
    TraceContext request = type.is(TypeCase.WRITE) ? TraceContext.current() : TraceContext.none();
    if (!request.isPresent()
        || IN_LIBRARY.get() != null
        || Envelope.causeOfRatisMessage(message).isPresent()) {
      return null;
    }
    PendingWrite write = new PendingWrite(Meshspan.global(), GUARD, request, client.getGroupId());
    AWAITING_ID.set(callId -> write.identify(client.getId(), callId));
    return write;
  }

  public static void callIdCreated(long callId) {
    LongConsumer write = AWAITING_ID.get();
    if (write != null) {
      AWAITING_ID.remove();
      write.accept(callId);
    }
  }

  /**
   * The client's method has ended.
   *
   * @param result a reply, or the future of one
   */
  public static void sent(Object sending, Object result, Throwable thrown) {
    if (sending instanceof PendingWrite write) {
      AWAITING_ID.remove();
      write.sent(result, thrown);
    }
  }

  public static void libraryEntered() {
    IN_LIBRARY.set(true);
  }

  public static void libraryLeft() {
    IN_LIBRARY.remove();
  }
}
