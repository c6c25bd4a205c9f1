package io.meshspan.examples;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.api.mapek.CycleOutcome;
import io.meshspan.sdk.MeshspanSdk;

public final class MapeKSpans {
  public static void main(String[] arguments) {
    String node = "node-1";
    String link = "node-1->node-2";
    double loss = 0.4; // stands in for a sensor's reading
    double limit = 0.1;
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start();
        var cycle = sdk.meshspan().mapeK().root().cycle(node)) {
      var phases = sdk.meshspan().mapeK();
      phases.monitorPhase(node).run(span -> span.metricsCount(1));
      try (var analysis = phases.analyzePhase(node)) {
        if (loss <= limit) {
          cycle.outcome(CycleOutcome.HEALTHY);
          return;
        }
        analysis.anomaliesCount(1).anomaly("link_loss", link, loss / limit);
      }
      phases.planPhase(node).run(span -> span.actionsPlanned(1));
      try (var execution = phases.executePhase(node)) {
        execution.actionsExecuted(1).action("re_route", link, ActionOutcome.SUCCEEDED);
      }
      cycle.outcome(CycleOutcome.HEALED);
    }
  }
}
