package io.meshspan.examples;

import io.meshspan.api.fl.AggregationStrategy;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.sdk.MeshspanSdk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

public final class FlSpans {
  public static void main(String[] arguments) {
    long round = 1;
    // Stands in for training: the loss that each client reaches.
    Map<String, Double> losses = Map.of("client-1", 0.25, "client-2", 0.35);
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      var fl = sdk.meshspan().fl();
      List<TraceContext> uploads = new ArrayList<>();
      for (var client : losses.entrySet()) {
        try (var training = fl.localTraining(client.getKey(), round)) {
          training.globalModelHash("9f86d081").loss(client.getValue());
        }
        try (var upload = fl.modelUpload(client.getKey())) {
          upload.round(round);
          uploads.add(upload.trace()); // send this context with the update
        }
      }
      try (var aggregation = fl.linkedTo(uploads).modelAggregation(round, uploads.size())) {
        aggregation.strategy(AggregationStrategy.FED_AVG).accuracy(0.91).clientsFailed(0);
      }
    }
  }
}
