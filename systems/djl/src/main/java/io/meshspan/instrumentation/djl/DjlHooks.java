package io.meshspan.instrumentation.djl;

import ai.djl.Model;
import ai.djl.ndarray.NDList;
import ai.djl.repository.zoo.Criteria;
import ai.djl.training.Trainer;
import ai.djl.training.listener.TrainingListener;
import io.meshspan.api.Meshspan;
import io.meshspan.api.core.ErrorGuard;
import io.meshspan.instrumentation.common.ml.DistinctNames;
import io.meshspan.instrumentation.common.ml.InferenceCall;
import io.meshspan.instrumentation.common.ml.LoadCall;
import java.util.List;
import java.util.Objects;

/** Called by DJL's instrumented classes. What a start returns is passed to its end. Internal. */
public final class DjlHooks {
  private static final String UNKNOWN = "unknown";
  private static final ErrorGuard GUARD = new ErrorGuard("DJL");
  private static final DistinctNames NAMES = new DistinctNames();
  private static final TrainingListener LISTENER =
      new MeshspanTrainingListener(Meshspan.global(), GUARD);

  private DjlHooks() {}

  public static Object loadStarted() {
    return LoadCall.start();
  }

  public static void loadEnded(
      Object call, Criteria<?, ?> criteria, Model model, Throwable thrown) {
    if (call instanceof LoadCall load) {
      String name = model == null ? criteria.getModelName() : nameOf(model);
      String engine = model == null ? criteria.getEngine() : engineOf(model);
      load.end(Meshspan.global(), Objects.requireNonNullElse(name, UNKNOWN), engine, thrown);
    }
  }

  public static Object predictionStarted(Model model, List<?> inputs) {
    int batchSize = inputs.size(); // may throw, so it precedes the span
    String name = nameOf(model);
    return InferenceCall.start(
        Meshspan.global()
            .ml()
            .modelInference(name)
            .engineName(engineOf(model))
            .batchSize(batchSize));
  }

  public static void inputTranslated(NDList tensors) {
    InferenceCall call = InferenceCall.current();
    if (call != null) {
      GUARD.run(() -> tensors.forEach(tensor -> call.addInput(tensor.getShape().getShape())));
    }
  }

  public static void predictionEnded(Object call, Throwable thrown) {
    if (call instanceof InferenceCall inference) {
      inference.end(thrown);
    }
  }

  /** Skips a trainer that has the application's own copy of the listener. */
  public static void trainerCreated(Trainer trainer, List<?> listeners) {
    // The extension's build relocates the package.
    if (listeners.stream()
        .noneMatch(each -> each.getClass().getName().endsWith(".MeshspanTrainingListener"))) {
      LISTENER.onTrainingBegin(trainer);
    }
  }

  /** The agent calls this listener itself, so that the application's list stays unchanged. */
  public static TrainingListener listener() {
    return LISTENER;
  }

  private static String nameOf(Model model) {
    return GUARD.get(
        () ->
            model.getModelPath() == null
                ? model.getName()
                : NAMES.of(model.getName(), model.getModelPath().toString()),
        UNKNOWN);
  }

  private static String engineOf(Model model) {
    return GUARD.get(() -> model.getNDManager().getEngine().getEngineName(), UNKNOWN);
  }
}
