package io.meshspan.mesh.federation;

import io.meshspan.api.Meshspan;
import io.meshspan.api.fl.LocalTrainingSpan;
import io.meshspan.api.fl.ModelDownloadSpan;
import io.meshspan.api.fl.ModelUploadSpan;
import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.learning.TrainedModel;
import io.meshspan.mesh.learning.Vector;
import io.meshspan.mesh.topology.NodeId;
import java.util.Optional;

/** The client's side of a round. */
record Client(
    NodeId self,
    CurrentModel current,
    Learner learner,
    PendingRequests requests,
    Meshspan meshspan) {
  /** Takes part in a round: downloads, trains and uploads. Blocks. */
  void participate(NodeId aggregator, long round) {
    if (current.get().rounds() >= round) {
      requests.send(aggregator, new FederationMessage.NewerModel(current.get()));
      return;
    }
    Optional<GlobalModel> global = download(aggregator, round);
    if (global.isEmpty()) {
      return;
    }
    current.offer(global.get());
    learner.adopt(global.get().weights(), Long.toString(global.get().rounds()));
    train(global.get(), round).ifPresent(trained -> upload(aggregator, round, trained));
  }

  private Optional<GlobalModel> download(NodeId aggregator, long round) {
    try (ModelDownloadSpan span = meshspan.fl().modelDownload(self.toString(), round)) {
      Optional<FederationMessage.Answer> answer =
          requests.request(aggregator, number -> new FederationMessage.ModelRequest(number, round));
      if (answer.isPresent() && answer.get() instanceof FederationMessage.Model reply) {
        Vector weights = reply.model().weights();
        span.modelHash(weights.hash()).modelSize(weights.toBytes().length);
        if (weights.size() == learner.initialWeights().size()) {
          return Optional.of(reply.model());
        }
        span.failed("wrong number of weights");
      } else {
        span.failed(failure(answer));
      }
      return Optional.empty();
    }
  }

  private Optional<TrainedModel> train(GlobalModel global, long round) {
    try (LocalTrainingSpan span = meshspan.fl().localTraining(self.toString(), round)) {
      Vector weights = learner.startingWeights(global.weights());
      span.globalModelHash(weights.hash());
      Optional<TrainedModel> trained = learner.train(weights, round);
      trained.ifPresentOrElse(
          model -> span.epochs(model.epochs()).examples(model.examples()).loss(model.loss()),
          () -> span.failed("too few examples yet"));
      return trained;
    }
  }

  private void upload(NodeId aggregator, long round, TrainedModel trained) {
    try (ModelUploadSpan span = meshspan.fl().modelUpload(self.toString()).round(round)) {
      Vector weights = trained.weights();
      span.modelHash(weights.hash()).modelSize(weights.toBytes().length);
      ModelUpdate update = new ModelUpdate(round, weights, trained.examples());
      Optional<FederationMessage.Answer> answer =
          requests.request(aggregator, number -> new FederationMessage.Upload(number, update));
      if (answer.isEmpty() || !(answer.get() instanceof FederationMessage.Accepted)) {
        span.failed(failure(answer));
      }
    }
  }

  private static String failure(Optional<FederationMessage.Answer> answer) {
    return answer.isPresent() && answer.get() instanceof FederationMessage.Refused refused
        ? "rejected: " + refused.reason()
        : "the aggregator does not answer";
  }
}
