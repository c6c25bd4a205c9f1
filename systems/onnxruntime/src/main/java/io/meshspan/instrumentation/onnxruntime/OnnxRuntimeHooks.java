package io.meshspan.instrumentation.onnxruntime;

import io.meshspan.api.Meshspan;
import io.meshspan.api.core.ErrorGuard;
import io.meshspan.instrumentation.common.ml.InferenceCall;
import io.meshspan.instrumentation.common.ml.LoadCall;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** Called by ONNX Runtime's instrumented classes. What a start returns is passed to its end. */
public final class OnnxRuntimeHooks {
  private static final String ENGINE = "OnnxRuntime";
  private static final ErrorGuard GUARD = new ErrorGuard("ONNX Runtime");

  /** By session. */
  private static final Map<Object, String> MODELS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private OnnxRuntimeHooks() {}

  public static Object loadStarted() {
    return LoadCall.start();
  }

  public static void loadEnded(Object call, Object source, Object session, Throwable thrown) {
    String model = session == null ? ModelNames.of(source) : ModelNames.ofLoaded(source);
    if (session != null) {
      MODELS.put(session, model);
    }
    if (call instanceof LoadCall load) {
      load.end(Meshspan.global(), model, ENGINE, thrown);
    }
  }

  /** Returns null if a library above ONNX Runtime records this inference. */
  public static Object runStarted(Object session, Map<?, ?> inputs) {
    if (InferenceCall.current() != null) {
      return null;
    }
    String model = MODELS.getOrDefault(session, ModelNames.UNKNOWN);
    InferenceCall call =
        InferenceCall.start(Meshspan.global().ml().modelInference(model).engineName(ENGINE));
    GUARD.run(() -> inputs.forEach((name, tensor) -> call.addInput(Tensors.shapeOf(tensor))));
    return call;
  }

  public static void runEnded(Object call, Throwable thrown) {
    if (call instanceof InferenceCall inference) {
      inference.end(thrown);
    }
  }
}
