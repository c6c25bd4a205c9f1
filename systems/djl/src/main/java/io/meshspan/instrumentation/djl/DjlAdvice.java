package io.meshspan.instrumentation.djl;

import ai.djl.Model;
import ai.djl.ndarray.NDList;
import ai.djl.repository.zoo.Criteria;
import ai.djl.training.Trainer;
import ai.djl.training.listener.TrainingListener.BatchData;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** The code that is inlined into DJL's methods. */
final class DjlAdvice {
  private DjlAdvice() {}

  static final class Load {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter() {
      return DjlHooks.loadStarted();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object call,
        @Advice.This Criteria<?, ?> criteria,
        @Advice.Return Model model,
        @Advice.Thrown Throwable thrown) {
      DjlHooks.loadEnded(call, criteria, model, thrown);
    }
  }

  static final class Predict {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(
        @Advice.FieldValue("model") Model model, @Advice.Argument(0) List<?> inputs) {
      return DjlHooks.predictionStarted(model, inputs);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter Object call, @Advice.Thrown Throwable thrown) {
      DjlHooks.predictionEnded(call, thrown);
    }
  }

  static final class Forward {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(1) NDList tensors) {
      DjlHooks.inputTranslated(tensors);
    }
  }

  static final class NewTrainer {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Trainer trainer, @Advice.FieldValue("listeners") List<?> listeners) {
      DjlHooks.trainerCreated(trainer, listeners);
    }
  }

  static final class CloseTrainer {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Trainer trainer) {
      DjlHooks.listener().onTrainingEnd(trainer);
    }
  }

  static final class TrainingBatch {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Trainer trainer, @Advice.Argument(1) BatchData batch) {
      DjlHooks.listener().onTrainingBatch(trainer, batch);
    }
  }

  static final class ValidationBatch {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Trainer trainer, @Advice.Argument(1) BatchData batch) {
      DjlHooks.listener().onValidationBatch(trainer, batch);
    }
  }

  static final class Epoch {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Trainer trainer) {
      DjlHooks.listener().onEpoch(trainer);
    }
  }
}
