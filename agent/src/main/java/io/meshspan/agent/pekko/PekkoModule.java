package io.meshspan.agent.pekko;

import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasClassesNamed;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.takesNoArguments;

import io.meshspan.agent.InjectedClasses;
import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Traces the membership of Pekko clusters. Replicated data must be wrapped in the application's
 * code, since its type changes.
 */
public final class PekkoModule extends InstrumentationModule {
  /** The library's public package needs Distributed Data, which a cluster may not have. */
  private static final String NOT_INJECTED = ".*\\.instrumentation\\.pekko\\.[^.]+";

  /** For the entry class, which calls it by reflection. */
  public PekkoModule() {
    super("meshspan-pekko", "meshspan");
  }

  @Override
  public ElementMatcher.Junction<ClassLoader> classLoaderMatcher() {
    return hasClassesNamed("org.apache.pekko.cluster.Cluster");
  }

  @Override
  public List<String> getAdditionalHelperClassNames() {
    return InjectedClasses.of("pekko").stream()
        .filter(name -> !name.matches(NOT_INJECTED))
        .toList();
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
          named("start").and(takesNoArguments()), StartAdvice.class.getName());
    }
  }

  /** Inlined where the actor system's {@code start} returns. */
  @SuppressWarnings("unused") // used by the agent
  public static final class StartAdvice {
    private StartAdvice() {}

    /** Starts the membership listener. */
    @Advice.OnMethodExit(suppress = Throwable.class)
    public static void onExit(@Advice.This ExtendedActorSystem system) {
      PekkoHooks.onStarted(system);
    }
  }
}
