package io.meshspan.mesh.node;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.mesh.autonomic.HealingAction;
import io.meshspan.mesh.autonomic.Reading;
import io.meshspan.mesh.autonomic.Reading.Quantity;
import io.meshspan.mesh.ledger.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** This node's contract calls: failures, gas and suspended calls. */
record ManagedContractCalls(LinkReportContract calls) implements ManagedResource {
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(15);

  /** Reports failures since the last reading, and whether suspended calls would succeed now. */
  @Override
  public List<Reading> read() {
    List<Reading> readings = new ArrayList<>();
    calls
        .takeFailures()
        .forEach(
            (call, failures) -> {
              readings.add(new Reading(Quantity.CALL_REVERTED, call, failures.reverted()));
              readings.add(new Reading(Quantity.CALL_OUT_OF_GAS, call, failures.outOfGas()));
            });
    calls
        .held()
        .forEach(
            call -> {
              double accepted = calls.wouldSucceed(call) ? 1 : 0;
              readings.add(new Reading(Quantity.CALL_ACCEPTED, call, accepted));
            });
    return readings;
  }

  @Override
  public Optional<ActionOutcome> execute(HealingAction action) {
    return switch (action.kind()) {
      case RAISE_GAS ->
          Optional.of(
              calls.raiseGas(action.target()) ? ActionOutcome.SUCCEEDED : ActionOutcome.FAILED);
      case CLEAR_HISTORY -> Optional.of(clear());
      case HOLD_CALL -> Optional.of(ManagedResource.changed(calls.hold(action.target())));
      case RESUME_CALL -> Optional.of(ManagedResource.changed(calls.resume(action.target())));
      default -> Optional.empty();
    };
  }

  /** The transaction is part of this cycle's trace on every node. */
  private ActionOutcome clear() {
    boolean isCommitted =
        calls
            .clear()
            .thenApply(Receipt::isCommitted)
            .completeOnTimeout(false, RECEIPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(failure -> false)
            .join();
    return isCommitted ? ActionOutcome.SUCCEEDED : ActionOutcome.FAILED;
  }
}
