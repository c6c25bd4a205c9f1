package io.meshspan.mesh.contract;

import io.meshspan.api.Meshspan;
import io.meshspan.api.contract.CallOutcome;
import io.meshspan.api.contract.ContractCallSpan;
import io.meshspan.api.contract.ContractDeploymentSpan;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.evm.CallFrame;
import io.meshspan.mesh.evm.EvmMessage;
import io.meshspan.mesh.evm.ExecutionResult;
import java.math.BigInteger;
import java.util.function.Supplier;

/**
 * Records a span for each transaction and call frame in the EVM. Frames are reported after the
 * transaction, so the order, nesting and gas of their spans are exact, but not their durations.
 */
final class CallSpans {
  private final Meshspan meshspan;
  private final ContractNames names;

  CallSpans(Meshspan meshspan, ContractNames names) {
    this.meshspan = meshspan;
    this.names = names;
  }

  ExecutionResult trace(EvmMessage transaction, Supplier<ExecutionResult> execution) {
    Bytes data = transaction.data();
    if (transaction.to().isEmpty()) {
      return meshspan
          .contract()
          .contractDeployment(names.contractOf(data))
          .call(span -> record(span, execution.get()));
    }
    if (data.isEmpty()) {
      return execution.get(); // a transfer calls no contract
    }
    Address to = new Address(transaction.to().get());
    return meshspan
        .contract()
        .contractCall(to.toString(), names.functionOf(data))
        .caller(new Address(transaction.from()).toString())
        .call(span -> record(span, execution.get()));
  }

  private ExecutionResult record(ContractDeploymentSpan span, ExecutionResult result) {
    result.frame().ifPresentOrElse(frame -> record(span, frame), () -> span.failed(result.error()));
    return result;
  }

  private ExecutionResult record(ContractCallSpan span, ExecutionResult result) {
    result.frame().ifPresentOrElse(frame -> record(span, frame), () -> span.failed(result.error()));
    return result;
  }

  private void record(ContractDeploymentSpan span, CallFrame frame) {
    span.gasUsed(frame.gasUsed());
    if (frame.error().isEmpty()) {
      span.bytecodeSize(frame.output().size()).address(address(frame));
    } else {
      span.failed(names.reasonOf(frame.error(), frame.output()));
    }
    frame.calls().forEach(this::recordInner);
  }

  private void record(ContractCallSpan span, CallFrame frame) {
    span.gasUsed(frame.gasUsed()).gasLimit(frame.gasLimit()).outcome(outcome(frame.error()));
    if (frame.value().compareTo(BigInteger.ZERO) > 0) {
      span.value(frame.value().toString());
    }
    if (!frame.error().isEmpty()) {
      names.errorIn(frame.output()).ifPresent(error -> span.error(error.name()));
      span.failed(names.reasonOf(frame.error(), frame.output()));
    }
    frame.calls().forEach(this::recordInner);
  }

  /** Records a child of the current span. */
  private void recordInner(CallFrame frame) {
    if (frame.creates()) {
      meshspan
          .contract()
          .contractDeployment(names.contractOf(frame.input()))
          .run(span -> record(span, frame));
    } else {
      meshspan
          .contract()
          .contractCall(address(frame), names.functionOf(frame.input()))
          .run(span -> record(span, frame));
    }
  }

  private static String address(CallFrame frame) {
    return new Address(frame.to()).toString();
  }

  private static CallOutcome outcome(String error) {
    return switch (error) {
      case "" -> CallOutcome.SUCCESS;
      case "out of gas" -> CallOutcome.OUT_OF_GAS;
      default -> CallOutcome.REVERTED;
    };
  }
}
