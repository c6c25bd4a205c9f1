package io.meshspan.diagnosis.detect.ml;

import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;

/** One model in one process. */
public final class WatchedModel {
  private final Node node;
  private final Reloads reloads;
  private final OversizedInputs oversizedBatches;
  private final OversizedInputs oversizedItems;
  private final Slowdown largerInputs;
  private final Slowdown contention;
  private long lastSeenAt;

  public WatchedModel(Observations findings, Node node, String name) {
    ModelReporter reporter = new ModelReporter(findings, node, name);
    this.node = node;
    reloads = new Reloads(reporter);
    oversizedBatches = new OversizedInputs(reporter);
    oversizedItems = new OversizedInputs(reporter);
    largerInputs =
        new Slowdown(
            reporter, KindNames.LARGER_INPUTS, Sentence.LARGER_INPUTS, ModelCall::itemSize);
    contention =
        new Slowdown(
            reporter,
            KindNames.INFERENCE_CONTENTION,
            Sentence.INFERENCE_CONTENTION,
            ModelCall::concurrency);
  }

  public void onLoad(Span span, long now) {
    lastSeenAt = now;
    reloads.onLoad(ModelCall.of(span, node), span.parent().isPresent(), now);
  }

  public void onInference(Span span, long now) {
    lastSeenAt = now;
    ModelCall call = ModelCall.of(span, node);
    reloads.onInference(call, now);
    oversizedBatches.onInference(call, call.size(), now);
    oversizedItems.onInference(call, call.itemSize(), now);
    largerInputs.onInference(call, now);
    contention.onInference(call, now);
  }

  void accept(String kind, long now) {
    largerInputs.accept(kind, now);
    contention.accept(kind, now);
  }

  public long lastSeenAt() {
    return lastSeenAt;
  }
}
