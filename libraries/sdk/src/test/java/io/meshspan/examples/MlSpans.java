package io.meshspan.examples;

import io.meshspan.sdk.MeshspanSdk;

public final class MlSpans {
  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      var ml = sdk.meshspan().ml();
      double weight = 0; // the model learns y = 2x from the example (1, 2)
      for (int epoch = 1; epoch <= 3; epoch++) {
        try (var training = ml.modelTraining("doubler")) {
          weight += 0.8 * (2 - weight);
          training.trainingEpoch(epoch).trainingExamples(1).trainingLoss(Math.pow(2 - weight, 2));
        }
      }
      try (var inference = ml.modelInference("doubler")) {
        inference.modelVersion("1").inputSize(1).outputScore(weight * 21);
      }
    }
  }
}
