package io.meshspan.agent.traced;

import static io.opentelemetry.javaagent.extension.matcher.AgentElementMatchers.hasClassesNamed;
import static net.bytebuddy.matcher.ElementMatchers.declaresMethod;
import static net.bytebuddy.matcher.ElementMatchers.isAnnotatedWith;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.opentelemetry.javaagent.extension.instrumentation.InstrumentationModule;
import io.opentelemetry.javaagent.extension.instrumentation.TypeInstrumentation;
import io.opentelemetry.javaagent.extension.instrumentation.TypeTransformer;
import java.lang.reflect.Method;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatcher;

/** Traces all methods with {@code @Traced}. */
public final class TracedModule extends InstrumentationModule {
  /**
   * The annotation of the application's API. Concatenated, since the build relocates names in
   * constants of this jar.
   */
  private static final String ANNOTATION =
      String.join(".", "io", "meshspan", "api", "annotation", "Traced");

  /** For the entry class, which calls it by reflection. */
  public TracedModule() {
    super("meshspan-traced", "meshspan");
  }

  @Override
  public List<String> getAdditionalHelperClassNames() {
    String hooks = TracedHooks.class.getName();
    return List.of(hooks, hooks + "$Calls");
  }

  @Override
  public boolean isHelperClass(String name) {
    return name.startsWith("io.meshspan.agent.");
  }

  @Override
  public ElementMatcher.Junction<ClassLoader> classLoaderMatcher() {
    return hasClassesNamed(ANNOTATION);
  }

  @Override
  public List<TypeInstrumentation> typeInstrumentations() {
    return List.of(new AnyClass());
  }

  private static final class AnyClass implements TypeInstrumentation {
    @Override
    public ElementMatcher<TypeDescription> typeMatcher() {
      return declaresMethod(isAnnotatedWith(named(ANNOTATION)));
    }

    @Override
    public void transform(TypeTransformer type) {
      type.applyAdviceToMethod(isAnnotatedWith(named(ANNOTATION)), CallAdvice.class.getName());
    }
  }

  /** Inlined around the method. */
  @SuppressWarnings("unused") // used by the agent
  public static final class CallAdvice {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    public static Object onEnter(
        @Advice.Origin Method method, @Advice.AllArguments Object[] arguments) {
      return TracedHooks.begin(method, arguments);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    public static void onExit(
        @Advice.Enter Object call,
        @Advice.Return(typing = Assigner.Typing.DYNAMIC) Object result,
        @Advice.Thrown Throwable failure) {
      TracedHooks.end(call, result, failure);
    }
  }
}
