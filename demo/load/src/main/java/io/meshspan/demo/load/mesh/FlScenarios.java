package io.meshspan.demo.load.mesh;

import io.meshspan.api.fl.AggregationStrategy;
import io.meshspan.api.fl.FlSpans;
import io.meshspan.api.fl.LocalTrainingSpan;
import io.meshspan.api.fl.ModelAggregationSpan;
import io.meshspan.api.fl.ModelDownloadSpan;
import io.meshspan.api.fl.ModelUploadSpan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;

/** Rounds of federated learning: a trace for each client, and one for the aggregation. */
final class FlScenarios extends Scenarios {
  private static final String MODEL = "link-quality";
  private static final int MODEL_BYTES = 26_480;

  private final MeshScenarios mesh;
  private final MlScenarios ml;
  private long round;

  FlScenarios(ScenarioContext context, MeshScenarios mesh, MlScenarios ml) {
    super(context);
    this.mesh = mesh;
    this.ml = ml;
  }

  /** One round: the aggregator invites all peers, and most of them upload a model. */
  void round() {
    SimulatedNode aggregator = context.leader();
    List<TraceContext> uploads = new ArrayList<>();
    String hash = random.hex("sha256:", 32);
    round++;
    mesh.sendToPeers(
        aggregator, "fl_invitation", client -> train(client, aggregator, hash, uploads));
    aggregate(aggregator, uploads);
  }

  private void train(
      SimulatedNode client, SimulatedNode aggregator, String hash, List<TraceContext> uploads) {
    download(client, aggregator, hash);
    try (LocalTrainingSpan span = client.meshspan().fl().localTraining(client.name(), round)) {
      int epochs = random.between(3, 6);
      double loss = ml.epochs(client, MODEL, epochs);
      span.epochs(epochs).examples(random.around(600)).loss(loss);
      if (context.fails(span, SimulatedFailure.DIVERGED, MODEL)) {
        return;
      }
    }
    upload(client, aggregator, uploads);
  }

  private void download(SimulatedNode client, SimulatedNode aggregator, String hash) {
    try (ModelDownloadSpan request = client.meshspan().fl().modelDownload(client.name(), round)) {
      context.travel();
      try (ModelDownloadSpan served =
          serverSpans(aggregator, request.trace()).modelDownload(client.name(), round)) {
        context.take(aggregator, 700);
        served.modelSize(MODEL_BYTES).modelHash(hash);
      }
      context.travel();
      request.modelSize(MODEL_BYTES).modelHash(hash);
      context.fails(request, SimulatedFailure.CLOSED, aggregator.name());
    }
  }

  private void upload(SimulatedNode client, SimulatedNode aggregator, List<TraceContext> uploads) {
    String hash = random.hex("sha256:", 32);
    try (ModelUploadSpan request = client.meshspan().fl().modelUpload(client.name())) {
      context.travel();
      try (ModelUploadSpan served =
          serverSpans(aggregator, request.trace()).modelUpload(client.name())) {
        context.take(aggregator, 900);
        served.round(round).modelSize(MODEL_BYTES).modelHash(hash);
        uploads.add(served.trace());
      }
      context.travel();
      request.round(round).modelSize(MODEL_BYTES).modelHash(hash);
    }
  }

  private static FlSpans serverSpans(SimulatedNode server, TraceContext request) {
    return server.meshspan().fl().continuing(received(request)).as(SpanKind.SERVER);
  }

  private void aggregate(SimulatedNode aggregator, List<TraceContext> uploads) {
    int invited = context.peersOf(aggregator).size();
    FlSpans spans = aggregator.meshspan().fl().linkedTo(uploads);
    try (ModelAggregationSpan span = spans.modelAggregation(round, uploads.size())) {
      context.take(aggregator, 3_000);
      ml.evaluate(aggregator, MODEL);
      span.strategy(AggregationStrategy.FED_AVG).clientsFailed(invited - uploads.size());
      span.loss(0.1 + 0.4 * random.share());
      span.accuracy(0.85 + 0.1 * random.share());
      mesh.sendToPeers(aggregator, "fl_model", client -> context.take(client, 80));
    }
  }
}
