package io.meshspan.mesh.node;

import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.forwarding.ForwardingCounts;
import io.meshspan.mesh.topology.NodeId;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Writes this node's entry in the replicated registry, and the default of the mesh's settings. Each
 * write is a {@code settings.write} span of the plain OpenTelemetry API.
 */
final class NodeRegistration {
  static final String LOSS_WEIGHT = "route.loss_weight";
  static final double DEFAULT_LOSS_WEIGHT = 1;

  private final NodeId self;
  private final ReplicatedSettings settings;
  private final NodeTracing tracing;
  private final Supplier<ForwardingCounts> counts;
  private final AtomicBoolean writing = new AtomicBoolean();

  NodeRegistration(
      NodeId self,
      ReplicatedSettings settings,
      NodeTracing tracing,
      Supplier<ForwardingCounts> counts) {
    this.self = self;
    this.settings = settings;
    this.tracing = tracing;
    this.counts = counts;
  }

  /** Writes one entry, unless the previous write is pending. */
  void writeNext() {
    if (!writing.compareAndSet(false, true)) {
      return;
    }
    boolean weightIsMissing =
        settings.state().isLeader() && !settings.all().containsKey(LOSS_WEIGHT);
    CompletableFuture<Long> written =
        weightIsMissing
            ? write(LOSS_WEIGHT, Double.toString(DEFAULT_LOSS_WEIGHT))
            : write(keyOf(self), registryEntry(counts.get()));
    var unused = written.whenComplete((index, failure) -> writing.set(false));
  }

  static String keyOf(NodeId node) {
    return "node." + node;
  }

  private static String registryEntry(ForwardingCounts messages) {
    return String.format(
        Locale.ROOT,
        "pid=%d sent=%d passed_on=%d delivered=%d dropped=%d",
        ProcessHandle.current().pid(),
        messages.sent(),
        messages.forwarded(),
        messages.delivered(),
        messages.dropped());
  }

  /** The span ends when this node has applied the write. */
  private CompletableFuture<Long> write(String key, String value) {
    return tracing.trace(
        tracing.tracer().spanBuilder("settings.write").setAttribute("settings.key", key),
        () -> settings.write(key, value),
        (span, index) -> span.setAttribute("raft.log.index", index));
  }
}
