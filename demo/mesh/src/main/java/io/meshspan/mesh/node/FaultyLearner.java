package io.meshspan.mesh.node;

import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.learning.ModelEvaluation;
import io.meshspan.mesh.learning.TrainedModel;
import io.meshspan.mesh.learning.Vector;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Fault injection: a learner that is slow, keeps an old model, or poisons its models. */
final class FaultyLearner implements Learner {
  /** Longer than the 4 s that an aggregator waits. */
  private static final Duration DELAY = Duration.ofSeconds(6);

  /** Short enough for the round to succeed. */
  private static final Duration CHECKPOINT = Duration.ofSeconds(2);

  /** Far from a trained model's weights, which are about 1, but within the valid range. */
  private static final double POISON = 10;

  private final Learner learner;
  private final NodeFaults faults;
  private volatile Vector latest;

  FaultyLearner(Learner learner, NodeFaults faults) {
    this.learner = learner;
    this.faults = faults;
    this.latest = learner.initialWeights();
  }

  @Override
  public Vector startingWeights(Vector global) {
    if (!faults.hits(NodeFault.STALE_MODEL)) {
      latest = global;
    }
    return latest;
  }

  @Override
  public Optional<TrainedModel> train(Vector weights, long round) {
    if (faults.isOn(NodeFault.LOCK_CONTENTION)) {
      CompletableFuture<Void> locked = new CompletableFuture<>();
      new Thread(() -> writeCheckpoint(locked), "model-checkpoint").start();
      locked.join();
    }
    Optional<TrainedModel> trained;
    synchronized (this) {
      trained = learner.train(weights, round);
    }
    faults.block(NodeFault.STRAGGLER, DELAY);
    return trained.map(model -> faults.hits(NodeFault.POISON) ? poisoned(model) : model);
  }

  private synchronized void writeCheckpoint(CompletableFuture<Void> locked) {
    locked.complete(null);
    faults.block(NodeFault.LOCK_CONTENTION, CHECKPOINT);
  }

  private static TrainedModel poisoned(TrainedModel model) {
    double[] poison = new double[model.weights().size()];
    Arrays.fill(poison, POISON);
    Vector weights = model.weights().plus(1, Vector.of(poison));
    return new TrainedModel(weights, model.examples(), model.epochs(), model.loss());
  }

  @Override
  public Vector initialWeights() {
    return learner.initialWeights();
  }

  @Override
  public Optional<ModelEvaluation> evaluate(Vector weights, String version) {
    return learner.evaluate(weights, version);
  }

  @Override
  public Optional<ModelEvaluation> adopt(Vector weights, String version) {
    return learner.adopt(weights, version);
  }
}
