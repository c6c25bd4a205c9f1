package io.meshspan.bench.cost;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * One measurement of a cluster in which one node has the agent.
 *
 * @param plain the two nodes without it, or with the baseline agent
 * @param isBalanced whether the work was still spread evenly, and all replicas in sync
 */
public record Round(
    Usage traced, List<Usage> plain, double seconds, Flow flow, boolean isBalanced) {
  /** Operations a second that were acknowledged. */
  public double rate() {
    return flow.operations();
  }

  /** The traced node's value over the geometric mean of the others'. */
  public double ratio(ToDoubleFunction<Usage> value) {
    return value.applyAsDouble(traced)
        / Math.sqrt(value.applyAsDouble(plain.get(0)) * value.applyAsDouble(plain.get(1)));
  }

  public double withoutAgent(ToDoubleFunction<Usage> value) {
    return plain.stream().mapToDouble(value).average().orElseThrow();
  }

  public double added(ToDoubleFunction<Usage> value) {
    return value.applyAsDouble(traced) - withoutAgent(value);
  }

  /** The seconds of the threads that only the traced node has, by name. */
  public Map<String, Double> agentThreads() {
    Map<String, Double> threads = new TreeMap<>(traced.threadSeconds());
    plain.forEach(usage -> threads.keySet().removeAll(usage.threadSeconds().keySet()));
    return threads;
  }
}
