package io.meshspan.demo.load.mesh;

import io.meshspan.api.core.TypedSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The simulated mesh that scenarios run in: nodes, time, randomness and failures. */
final class ScenarioContext {
  private static final double FAILURE_RATE = 0.012;

  private final SimulatedClock clock;
  private final RandomSource random;
  private final List<SimulatedNode> nodes;
  private final ZipfDistribution<SimulatedNode> skewed;
  private final Map<SimulatedNode, List<SimulatedNode>> peers = new HashMap<>();
  private SimulatedNode leader;

  ScenarioContext(SimulatedClock clock, RandomSource random, List<SimulatedNode> nodes) {
    this.clock = clock;
    this.random = random;
    this.nodes = List.copyOf(nodes);
    this.skewed = ZipfDistribution.of(0.8, nodes);
    this.leader = nodes.get(0);
    for (SimulatedNode node : nodes) {
      peers.put(node, nodes.stream().filter(other -> !other.equals(node)).toList());
    }
  }

  RandomSource random() {
    return random;
  }

  /** In epoch nanoseconds. */
  long now() {
    return clock.now();
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  List<String> names() {
    return nodes.stream().map(SimulatedNode::name).toList();
  }

  /** A random node; the first ones are far more likely. */
  SimulatedNode anyNode() {
    return random.oneOf(skewed);
  }

  SimulatedNode peerOf(SimulatedNode node) {
    return random.oneOf(peersOf(node));
  }

  List<SimulatedNode> peersOf(SimulatedNode node) {
    return peers.get(node);
  }

  /** The Raft leader, which also creates the blocks. */
  SimulatedNode leader() {
    return leader;
  }

  void elect(SimulatedNode newLeader) {
    leader = newLeader;
  }

  /** Advances the time by a random duration around this median, longer on slow nodes. */
  void take(SimulatedNode node, long medianMicros) {
    clock.advance((long) (random.nanosAround(medianMicros * 1_000) * node.slowness()));
  }

  /** Advances the time without drawing a random number. */
  void takeExactly(long micros) {
    clock.advance(micros * 1_000);
  }

  /** Advances the time, unless it is later already. */
  void waitUntil(long epochNanos) {
    clock.set(Math.max(clock.now(), epochNanos));
  }

  /** Advances the time by the latency of a network link. */
  void travel() {
    clock.advance(random.nanosAround(350_000));
  }

  /**
   * Runs the action for all nodes in parallel; afterwards it is the time when the last one ended.
   */
  void atOnce(List<SimulatedNode> nodes, Consumer<SimulatedNode> action) {
    long start = clock.now();
    long end = start;
    for (SimulatedNode node : nodes) {
      start += 4_000; // the sender sends one message after the other
      clock.set(start);
      action.accept(node);
      end = Math.max(end, clock.now());
    }
    clock.set(end);
  }

  /** Fails about one span in a hundred. Returns whether it failed this one. */
  boolean fails(TypedSpan<?> span, SimulatedFailure failure, String subject) {
    if (!random.happens(FAILURE_RATE)) {
      return false;
    }
    span.failed(failure.about(subject));
    return true;
  }
}
