package io.meshspan.diagnosis.detect.ml;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.util.List;

/** Finds why a model's inferences are slow or fail: repeated loads, large inputs or contention. */
public final class ModelRule implements Rule {
  private static final int MAX_MODELS = 5_000;
  private static final int MAX_NAME = 200;

  private final Observations observations;
  private final BoundedMap<ModelKey, WatchedModel> models;

  /** Has the process, because a program that is started again must load its model again. */
  private record ModelKey(Node node, String process, String name) {}

  public ModelRule(Nodes nodes, Reporter reporter, Runnable onModelDropped) {
    List<String> kinds =
        List.of(
            KindNames.RELOADED_MODEL,
            KindNames.OVERSIZED_INPUT,
            KindNames.LARGER_INPUTS,
            KindNames.INFERENCE_CONTENTION);
    observations = new Observations(kinds, nodes, reporter, any -> false);
    models = new BoundedMap<>(MAX_MODELS, WatchedModel::lastSeenAt, onModelDropped);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.ML_MODEL_LOAD, (span, node, now) -> model(span, node, now).onLoad(span, now));
    spans.add(
        SpanNames.ML_INFERENCE, (span, node, now) -> model(span, node, now).onInference(span, now));
  }

  @Override
  public void evaluate(long now) {
    observations.verify(now);
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    models.values().forEach(each -> each.accept(accepted.kind(), now));
  }

  private WatchedModel model(Span span, Node node, long now) {
    String name = Texts.shortened(Attributes.text(span, AttributeNames.ML_MODEL_NAME), MAX_NAME);
    return models.getOrAdd(
        new ModelKey(node, node.process().run(), name),
        key -> new WatchedModel(observations, node, name),
        now);
  }
}
