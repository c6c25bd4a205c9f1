package io.meshspan.bench.kafka;

import io.meshspan.bench.cost.Round;
import io.meshspan.bench.cost.Rounds;
import io.meshspan.bench.cost.Usage;

/**
 * What the four brokers used in one window of time.
 *
 * @param agent the broker with the agent, and the two controls
 * @param isScraped whether all scrapes of jmx_exporter succeeded in time
 */
record BrokerWindow(Round agent, Usage withExporter, boolean isScraped) {
  static final String HEADER =
      "| window | records/s | the controls, ms/s | with the agent | its own threads"
          + " | its JIT compilers | with jmx_exporter |\n|---|---|---|---|---|---|---|";

  /** The broker with jmx_exporter, beside the same controls. */
  Round exporter() {
    return new Round(
        withExporter, agent.plain(), agent.seconds(), agent.flow(), agent.isBalanced());
  }

  String row(String title) {
    double scale = 1e3 / agent.seconds();
    return Rounds.format(
        "| %s | %,.0f | %.1f, %.1f | %.1f (%+.1f %%) | %.2f | %.1f | %.1f (%+.1f %%) |",
        title,
        agent.rate(),
        scale * agent.plain().get(0).cpuSeconds(),
        scale * agent.plain().get(1).cpuSeconds(),
        scale * agent.traced().cpuSeconds(),
        100 * (agent.ratio(Usage::cpuSeconds) - 1),
        scale * agent.traced().agentSeconds(),
        scale * agent.traced().compilerSeconds(),
        scale * withExporter.cpuSeconds(),
        100 * (exporter().ratio(Usage::cpuSeconds) - 1));
  }
}
