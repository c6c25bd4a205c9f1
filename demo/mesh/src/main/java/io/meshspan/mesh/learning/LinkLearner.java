package io.meshspan.mesh.learning;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.common.AttributeKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trains and evaluates the model of links on the measurements of one node.
 *
 * @param listener gets each model that is evaluated before use
 */
public record LinkLearner(
    LinkForecast forecast, Meshspan meshspan, Consumer<LinkLearner.EvaluatedModel> listener)
    implements Learner {
  private static final Logger LOG = LoggerFactory.getLogger(LinkLearner.class);
  private static final AttributeKey<Double> ACCURACY_WITHOUT =
      AttributeKey.doubleKey("ml.evaluation.accuracy_without_model");
  private static final int MIN_FOR_TRAINING = 20;
  static final int MIN_FOR_EVALUATION = 10;
  private static final int EPOCHS = 2;
  private static final double RATE = 0.1;

  /** An evaluated model, with the examples that reproduce the evaluation. */
  public record EvaluatedModel(
      String version, Vector weights, List<TrainingExample> heldOut, ModelEvaluation evaluation) {}

  @Override
  public Vector initialWeights() {
    return Vector.zeros(LinkHistory.INPUTS);
  }

  @Override
  public Optional<TrainedModel> train(Vector weights, long round) {
    List<TrainingExample> examples = forecast.examples().forTraining();
    if (examples.size() < MIN_FOR_TRAINING) {
      return Optional.empty();
    }
    LinearModel model = new LinearModel(weights);
    double loss = 0;
    for (int epoch = 1; epoch <= EPOCHS; epoch++) {
      try (var span = meshspan.ml().modelTraining(LinkForecast.MODEL)) {
        model = model.trainEpoch(examples, RATE, round * EPOCHS + epoch);
        loss = model.loss(examples);
        span.trainingEpoch(epoch).trainingExamples(examples.size()).trainingLoss(loss);
      }
    }
    return Optional.of(new TrainedModel(model.weights(), examples.size(), EPOCHS, loss));
  }

  @Override
  public Optional<ModelEvaluation> evaluate(Vector weights, String version) {
    return evaluateModel(weights, version).map(EvaluatedModel::evaluation);
  }

  @Override
  public Optional<ModelEvaluation> adopt(Vector weights, String version) {
    Optional<EvaluatedModel> evaluated = evaluateModel(weights, version);
    evaluated.ifPresent(listener);
    Optional<ModelEvaluation> evaluation = evaluated.map(EvaluatedModel::evaluation);
    if (evaluation.filter(ModelEvaluation::beatsBaseline).isPresent()) {
      forecast.setModel(new LinearModel(weights), version);
    } else {
      LOG.debug("model {} is not used: {}", version, evaluation);
      forecast.clearModel();
    }
    return evaluation;
  }

  private Optional<EvaluatedModel> evaluateModel(Vector weights, String version) {
    List<TrainingExample> heldOut = forecast.examples().heldOut();
    if (heldOut.size() < MIN_FOR_EVALUATION) {
      return Optional.empty();
    }
    try (var span = meshspan.ml().modelEvaluation(LinkForecast.MODEL)) {
      ModelEvaluation evaluation = ModelEvaluation.of(new LinearModel(weights), heldOut);
      span.evaluationAccuracy(evaluation.accuracy())
          .evaluationExamples(evaluation.examples())
          .modelVersion(version)
          .attribute(ACCURACY_WITHOUT, evaluation.baselineAccuracy());
      return Optional.of(new EvaluatedModel(version, weights, heldOut, evaluation));
    }
  }
}
