package io.meshspan.agent.ratis;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static net.bytebuddy.matcher.ElementMatchers.takesArgument;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;
import static net.bytebuddy.matcher.ElementMatchers.takesNoArguments;

import io.meshspan.agent.InjectedClasses;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.StateMachine;

/** Traces Ratis servers and clients. */
public final class RatisModule extends InstrumentationModule {
  /** For the service loader. */
  public RatisModule() {
    super("meshspan-ratis", "meshspan");
  }

  @Override
  public List<String> getAdditionalHelperClassNames() {
    return InjectedClasses.of("ratis");
  }

  @Override
  public boolean isHelperClass(String name) {
    return name.startsWith("io.meshspan.");
  }

  @Override
  public List<TypeInstrumentation> typeInstrumentations() {
    return List.of(new Server(), new Client());
  }

  private static final class Server implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      return named("org.apache.ratis.server.RaftServer$Builder");
    }

    @Override
    public void transform(TypeTransformer server) {
      server.applyAdviceToMethod(
          named("build").and(takesNoArguments()), BuildAdvice.class.getName());
    }
  }

  private static final class Client implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      return namedOneOf(
          "org.apache.ratis.client.impl.AsyncImpl", "org.apache.ratis.client.impl.BlockingImpl");
    }

    /** Instruments the method that runs on the caller's thread; requests are created on others. */
    @Override
    public void transform(TypeTransformer client) {
      client.applyAdviceToMethod(
          named("send")
              .and(takesArguments(3))
              .and(takesArgument(1, named("org.apache.ratis.protocol.Message"))),
          SendAdvice.class.getName());
    }
  }

  /** Inlined at the start of {@code RaftServer.Builder.build}. */
  @SuppressWarnings({"unused", "ParameterReassignment"}) // used by the agent; assigned for Ratis
  public static final class BuildAdvice {
    private BuildAdvice() {}

    /** Enables tracing of the server. */
    @Advice.OnMethodEnter(suppress = Throwable.class)
    public static void onEnter(
        @Advice.FieldValue("serverId") RaftPeerId id,
        @Advice.FieldValue("properties") RaftProperties properties,
        @Advice.FieldValue(value = "parameters", readOnly = false) Parameters parameters,
        @Advice.FieldValue(value = "stateMachineRegistry", readOnly = false)
            StateMachine.Registry machines) {
      if (parameters == null) {
        parameters = new Parameters();
      }
      machines = RatisHooks.traced(id, properties, parameters, machines);
    }
  }

  /** Inlined at the start of a client's {@code send}. */
  @SuppressWarnings({"unused", "ParameterReassignment"}) // used by the agent; assigned for Ratis
  public static final class SendAdvice {
    private SendAdvice() {}

    /** Adds the caller's trace context to the message. */
    @Advice.OnMethodEnter(suppress = Throwable.class)
    public static void onEnter(
        @Advice.Argument(0) RaftClientRequest.Type type,
        @Advice.Argument(value = 1, readOnly = false) Message message) {
      message = RatisHooks.wrapped(type, message);
    }
  }
}
