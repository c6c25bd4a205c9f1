package io.meshspan.agent.pekko;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.takesArgument;

import com.typesafe.config.Config;
import io.meshspan.agent.InjectedClasses;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Traces the membership of Pekko clusters. Replicated data must be wrapped in the application's
 * code, since its type changes.
 */
public final class PekkoModule extends InstrumentationModule {
  /** For the entry class, which calls it by reflection. */
  public PekkoModule() {
    super("meshspan-pekko", "meshspan");
  }

  @Override
  public List<String> getAdditionalHelperClassNames() {
    return InjectedClasses.of("pekko");
  }

  @Override
  public boolean isHelperClass(String name) {
    return name.startsWith("io.meshspan.");
  }

  @Override
  public List<TypeInstrumentation> typeInstrumentations() {
    return List.of(new ActorSystem());
  }

  private static final class ActorSystem implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      return named("org.apache.pekko.actor.ActorSystemImpl");
    }

    @Override
    public void transform(TypeTransformer system) {
      system.applyAdviceToMethod(
          isConstructor().and(takesArgument(1, named("com.typesafe.config.Config"))),
          StartAdvice.class.getName());
    }
  }

  /** Inlined at the start of the actor system's constructor. */
  @SuppressWarnings({"unused", "ParameterReassignment"}) // used by the agent; assigned for Pekko
  public static final class StartAdvice {
    private StartAdvice() {}

    /** Adds Meshspan's extension. */
    @Advice.OnMethodEnter(suppress = Throwable.class)
    public static void onEnter(@Advice.Argument(value = 1, readOnly = false) Config config) {
      config = PekkoHooks.traced(config);
    }
  }
}
