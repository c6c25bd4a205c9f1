package io.meshspan.instrumentation.ratis;

import static io.meshspan.instrumentation.common.hooks.Hook.optional;
import static io.meshspan.instrumentation.common.hooks.Hook.required;

import io.meshspan.instrumentation.common.hooks.Hook;
import java.util.List;
import net.bytebuddy.asm.Advice;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;

/** Traces the writes of Ratis clients, in the methods that run on the caller's thread. */
public final class RatisClientLibrary extends RatisLibrary {
  private static final String CLIENT = "org.apache.ratis.client.impl.";
  private static final String SEND = "send(Type,Message,RaftPeerId)";

  /** For the agents, which call it by reflection. */
  public RatisClientLibrary() {
    super("client", CLIENT + "RaftClientImpl", "RatisClientHooks");
  }

  @Override
  public List<Hook> hooks() {
    return List.of(
        required(CLIENT + "BlockingImpl", SEND, Send.class, "client"),
        required(CLIENT + "OrderedAsync", SEND, Send.class, "client"),
        required("org.apache.ratis.rpc.CallId", "getAndIncrement()", CreateCallId.class),
        optional(
            Hook.INSTRUMENTATION_PACKAGE + "ratis.TracedWrites",
            "traced(Sender)",
            SendByLibrary.class));
  }

  static final class Send {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(
        @Advice.FieldValue("client") RaftClient client,
        @Advice.Argument(0) RaftClientRequest.Type type,
        @Advice.Argument(1) Message message) {
      return RatisClientHooks.sending(client, type, message);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object sending,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      RatisClientHooks.sent(sending, result, thrown);
    }
  }

  static final class CreateCallId {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Return long callId) {
      RatisClientHooks.callIdCreated(callId);
    }
  }

  static final class SendByLibrary {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      RatisClientHooks.libraryEntered();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit() {
      RatisClientHooks.libraryLeft();
    }
  }
}
