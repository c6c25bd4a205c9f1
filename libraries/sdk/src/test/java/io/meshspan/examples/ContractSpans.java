package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.contract.CallOutcome;
import io.meshspan.api.contract.ContractCallSpan;
import io.meshspan.sdk.MeshspanSdk;
import java.util.List;

public final class ContractSpans {
  /** A call frame, as your EVM's call tracer reports it. */
  record Frame(String to, String function, long gasUsed, boolean reverted, List<Frame> calls) {}

  public static void main(String[] arguments) {
    Frame transfer = new Frame("0xb2", "transfer(address,uint256)", 29_000, false, List.of());
    Frame buy = new Frame("0xa1", "buy(uint256)", 74_000, false, List.of(transfer));
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      try (var call = sdk.meshspan().contract().contractCall(buy.to(), buy.function())) {
        call.caller("0xc3").transactionId("tx-1").resultHash("9f86d081");
        record(sdk.meshspan(), call, buy);
      }
    }
  }

  static void record(Meshspan meshspan, ContractCallSpan call, Frame frame) {
    call.gasUsed(frame.gasUsed());
    call.outcome(frame.reverted() ? CallOutcome.REVERTED : CallOutcome.SUCCESS);
    for (Frame inner : frame.calls()) {
      try (var child = meshspan.contract().contractCall(inner.to(), inner.function())) {
        record(meshspan, child, inner);
      }
    }
  }
}
