package io.meshspan.mesh.federation;

import io.meshspan.api.Meshspan;
import io.meshspan.api.fl.AggregationStrategy;
import io.meshspan.api.fl.ModelAggregationSpan;
import io.meshspan.api.fl.ModelDownloadSpan;
import io.meshspan.api.fl.ModelUploadSpan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.learning.Vector;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The aggregator's side of a round. Thread-safe; does not block. */
final class Aggregator {
  private static final Logger LOG = LoggerFactory.getLogger(Aggregator.class);

  private final CurrentModel held;
  private final Learner learner;
  private final Meshspan meshspan;
  private Optional<TrainingRound> current = Optional.empty();

  Aggregator(CurrentModel held, Learner learner, Meshspan meshspan) {
    this.held = held;
    this.learner = learner;
    this.meshspan = meshspan;
  }

  /** Starts a round. A round that is still open ends without a result. */
  synchronized TrainingRound begin(Set<NodeId> clients, TraceContext invitation) {
    TrainingRound round = new TrainingRound(held.get(), clients, invitation);
    current.ifPresent(TrainingRound::end);
    current = Optional.of(round);
    return round;
  }

  private synchronized Optional<TrainingRound> open(long number) {
    return current.filter(round -> round.number() == number);
  }

  FederationMessage.Answer respond(NodeId client, FederationMessage.ModelRequest request) {
    try (ModelDownloadSpan span =
        meshspan.fl().as(SpanKind.SERVER).modelDownload(client.toString(), request.round())) {
      Optional<TrainingRound> round = open(request.round());
      if (round.isEmpty()) {
        span.failed("the round is over");
        return new FederationMessage.Refused(request.number(), "the round is over");
      }
      GlobalModel base = round.get().base();
      span.modelHash(base.weights().hash()).modelSize(base.weights().toBytes().length);
      return new FederationMessage.Model(request.number(), base);
    }
  }

  FederationMessage.Answer respond(NodeId client, FederationMessage.Upload upload) {
    ModelUpdate update = upload.update();
    try (ModelUploadSpan span =
        meshspan.fl().as(SpanKind.SERVER).modelUpload(client.toString()).round(update.round())) {
      span.modelHash(update.weights().hash()).modelSize(update.weights().toBytes().length);
      Optional<String> reason =
          open(update.round())
              .map(round -> round.add(client, update, span.trace()))
              .orElse(Optional.of("the round is over"));
      if (reason.isEmpty()) {
        return new FederationMessage.Accepted(upload.number());
      }
      LOG.info("an update of {} is rejected: {}", client, reason.get());
      span.failed(reason.get());
      return new FederationMessage.Refused(upload.number(), reason.get());
    }
  }

  /** The open round, if all its clients have sent their updates. */
  synchronized Optional<TrainingRound> completeRound() {
    return current.filter(TrainingRound::isComplete);
  }

  /** Ends a round, unless it has ended, and merges its updates. */
  void merge(TrainingRound round) {
    round.end().ifPresent(received -> merge(round, received));
  }

  private void merge(TrainingRound round, Map<NodeId, TrainingRound.Received> received) {
    Map<NodeId, ModelUpdate> updates = new TreeMap<>();
    received.forEach((client, one) -> updates.put(client, one.update()));
    Map<NodeId, ModelUpdate> accepted = FederatedAverage.withoutOutliers(updates);
    if (accepted.size() < updates.size()) {
      LOG.info(
          "of the updates of {} only those of {} are merged", updates.keySet(), accepted.keySet());
    }
    Set<NodeId> outliers = new TreeSet<>(updates.keySet());
    outliers.removeAll(accepted.keySet());
    List<TraceContext> uploads =
        accepted.keySet().stream().map(client -> received.get(client).trace()).toList();
    try (ModelAggregationSpan span =
        meshspan
            .fl()
            .continuing(round.trace())
            .linkedTo(uploads)
            .modelAggregation(round.number(), accepted.size())) {
      span.strategy(AggregationStrategy.FED_AVG).clientsFailed(round.invited() - accepted.size());
      outliers.forEach(client -> span.outlier(client.toString()));
      if (updates.size() < round.invited()) {
        span.missingIds(round.missing());
      }
      if (2 * accepted.size() < round.invited() || accepted.isEmpty()) {
        span.failed("fewer than half of the clients sent a usable update");
        return;
      }
      Vector average = FederatedAverage.of(accepted.values());
      learner
          .evaluate(average, Long.toString(round.number()))
          .ifPresent(evaluation -> span.accuracy(evaluation.accuracy()).loss(evaluation.loss()));
      held.offer(new GlobalModel(round.number(), average));
    }
  }
}
