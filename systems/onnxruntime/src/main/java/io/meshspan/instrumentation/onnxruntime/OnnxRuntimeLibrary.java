package io.meshspan.instrumentation.onnxruntime;

import static io.meshspan.instrumentation.common.hooks.Hook.required;

import io.meshspan.instrumentation.common.hooks.Accessor;
import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.Advice;

/** Traces the creation of sessions, and their runs. */
public final class OnnxRuntimeLibrary implements LibraryHooks {
  private static final String SESSION = "ai.onnxruntime.OrtSession";

  @Override
  public String name() {
    return "ONNX Runtime";
  }

  @Override
  public String markerClass() {
    return SESSION;
  }

  @Override
  public String root() {
    return "OnnxRuntimeHooks";
  }

  @Override
  public boolean isServer() {
    return false;
  }

  @Override
  public List<Hook> hooks() {
    return List.of(
        required("ai.onnxruntime.OrtEnvironment", "createSession(..)", Load.class),
        required(SESSION, "run(Map,Set,Map,RunOptions)", Run.class));
  }

  @Override
  public List<Accessor> accessors() {
    return Accessor.declaredIn(Tensors.class);
  }

  static final class Load {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter() {
      return OnnxRuntimeHooks.loadStarted();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object call,
        @Advice.Argument(0) Object source,
        @Advice.Return Object session,
        @Advice.Thrown Throwable thrown) {
      OnnxRuntimeHooks.loadEnded(call, source, session, thrown);
    }
  }

  static final class Run {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(@Advice.This Object session, @Advice.Argument(0) Map<?, ?> inputs) {
      return OnnxRuntimeHooks.runStarted(session, inputs);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Object call, @Advice.Thrown Throwable thrown) {
      OnnxRuntimeHooks.runEnded(call, thrown);
    }
  }
}
