package io.meshspan.mesh.node;

import io.meshspan.api.Meshspan;
import io.meshspan.api.history.OperationOutcome;
import io.meshspan.api.history.OperationSpan;
import io.meshspan.api.history.OperationType;
import io.meshspan.mesh.consensus.RegisterState;
import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.topology.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads and writes the shared register in turn, and records each call as a {@code
 * history.operation} span. Called by one thread.
 */
final class RegisterClient {
  private final NodeId self;
  private final ReplicatedSettings settings;
  private final NodeFaults faults;
  private final Meshspan meshspan;
  private CompletableFuture<?> lastCall = CompletableFuture.completedFuture(null);
  private long calls;

  RegisterClient(NodeId self, ReplicatedSettings settings, NodeFaults faults, Meshspan meshspan) {
    this.self = self;
    this.settings = settings;
    this.faults = faults;
    this.meshspan = meshspan;
  }

  /** Starts a call, unless the previous one is pending. A stale read does not wait for it. */
  void callNext() {
    if (faults.isOn(NodeFault.STALE_READ)) {
      var unused = read(() -> CompletableFuture.completedFuture(settings.localRegister()));
    } else if (lastCall.isDone()) {
      lastCall = calls++ % 2 == 0 ? read(settings::readRegister) : write();
    }
  }

  private CompletableFuture<?> read(Supplier<CompletableFuture<RegisterState>> call) {
    return trace(meshspan.history().operation(RegisterState.KEY, OperationType.READ), call);
  }

  private CompletableFuture<?> write() {
    String value = self + "@" + System.currentTimeMillis(); // unique across restarts
    return trace(
        meshspan.history().operation(RegisterState.KEY, OperationType.WRITE).value(value),
        () -> settings.writeRegister(value));
  }

  private static CompletableFuture<?> trace(
      OperationSpan operation, Supplier<CompletableFuture<RegisterState>> call) {
    return operation
        .callAsync(span -> call.get().whenComplete((state, failure) -> complete(span, state)))
        .toCompletableFuture();
  }

  /** The state is null if Ratis's client gave up. Any of its attempts may have reached the log. */
  private static void complete(OperationSpan span, RegisterState state) {
    if (state == null) {
      span.outcome(OperationOutcome.UNKNOWN);
    } else {
      state.value().ifPresent(span::value);
      span.version(state.version()).serverId(state.server()).outcome(OperationOutcome.OK);
    }
  }
}
