package io.meshspan.mesh.node;

import io.meshspan.mesh.federation.Federation;
import io.meshspan.mesh.learning.ForecastError;
import io.meshspan.mesh.learning.LinkLearner;
import io.meshspan.mesh.learning.ModelEvaluation;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.transport.Frame;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Learning on one node: forecasts of its links, and federated learning. The Raft leader aggregates,
 * since there is one, all nodes know it, and it is replaced when it fails.
 */
final class NodeLearning implements AutoCloseable {
  private final NodeContext context;
  private final Federation federation;
  private volatile Optional<ModelEvaluation> evaluation = Optional.empty();

  NodeLearning(NodeContext context, Path directory, NodeTracing tracing) {
    this.context = context;
    ModelFiles files = new ModelFiles(directory);
    LinkLearner learner =
        new LinkLearner(
            context.forecast(), tracing.meshspan(), model -> onEvaluation(model, files));
    this.federation =
        new Federation(
            context.self(),
            new FaultyLearner(learner, context.faults()),
            (node, body) -> context.forwarder().send(node, Federation.MESSAGE_TYPE, body),
            files,
            Federation.Timing.USUAL,
            tracing.openTelemetry(),
            tracing.meshspan());
    context.inbox().set(this::onMessage);
  }

  private void onMessage(Frame.Message message) {
    if (message.type().equals(Federation.MESSAGE_TYPE)) {
      federation.onMessage(message.source(), message.body());
    }
  }

  private void onEvaluation(LinkLearner.EvaluatedModel model, ModelFiles files) {
    evaluation = Optional.of(model.evaluation());
    files.write(model);
  }

  /** Adds the round-trip time of a probe. */
  void addMeasurement(NodeId neighbour, double millis) {
    context
        .links()
        .quality(neighbour)
        .ifPresent(smoothed -> context.forecast().addMeasurement(neighbour, millis, smoothed));
  }

  void beginRoundIfLeader() {
    if (context.settings().state().isLeader()) {
      Set<NodeId> clients = new TreeSet<>(context.activePeers());
      clients.add(context.self());
      federation.beginRound(clients);
    }
  }

  /**
   * For the status line: number of merged rounds, accuracy on held-out examples, and mean errors
   * (ms) of the forecasts and of the moving average.
   */
  String status() {
    ForecastError error = context.forecast().error();
    StringBuilder status = new StringBuilder("model_rounds=" + federation.model().rounds());
    evaluation.ifPresent(
        latest -> status.append(String.format(Locale.ROOT, " accuracy=%.3f", latest.accuracy())));
    if (error.forecasts() > 0) {
      status.append(
          String.format(
              Locale.ROOT,
              " forecast_error=%.2f average_error=%.2f",
              error.modelMillis(),
              error.averageMillis()));
    }
    return status.toString();
  }

  @Override
  public void close() {
    federation.close();
  }
}
