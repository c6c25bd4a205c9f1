package io.meshspan.demo.load.mesh;

import io.meshspan.api.history.OperationOutcome;
import io.meshspan.api.history.OperationSpan;
import io.meshspan.api.history.OperationType;

/** Clients of a linearizable store. */
final class HistoryScenarios extends Scenarios {
  private static final int KEYS = 100;

  /** Keeps the keys of two meshes apart. */
  private final String prefix;

  /** When the last call on each key ended. Scenarios overlap at a high rate. */
  private final long[] idleSince = new long[KEYS];

  HistoryScenarios(ScenarioContext context, long seed) {
    super(context);
    prefix = "orders-%04x/".formatted(seed & 0xffff);
  }

  /** A node writes a key, and then a peer reads it. */
  void writeAndRead() {
    int key = random.between(0, KEYS - 1);
    context.waitUntil(idleSince[key]);
    String value = random.hex("", 12);
    long version = context.now() / 1_000; // still grows when a run is repeated
    SimulatedNode writer = context.anyNode();
    call(writer, OperationType.WRITE, key, value, version);
    call(context.peerOf(writer), OperationType.READ, key, value, version);
    idleSince[key] = context.now();
  }

  private void call(SimulatedNode node, OperationType type, int key, String value, long version) {
    try (OperationSpan span = node.meshspan().history().operation(prefix + key, type)) {
      context.take(node, 900);
      span.value(value).version(version).serverId(context.leader().name());
      span.outcome(OperationOutcome.OK);
    }
    context.travel();
  }
}
