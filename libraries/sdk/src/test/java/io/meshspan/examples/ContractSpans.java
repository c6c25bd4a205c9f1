package io.meshspan.examples;

import io.meshspan.api.Meshspan;
import io.meshspan.api.contract.CallOutcome;
import io.meshspan.sdk.MeshspanSdk;
import java.util.List;

public final class ContractSpans {
  /** A call frame, as your EVM's call tracer reports it. */
  record Frame(String to, String function, long gasUsed, boolean reverted, List<Frame> calls) {}

  public static void main(String[] arguments) {
    Frame transfer = new Frame("0xb2", "transfer(address,uint256)", 29_000, false, List.of());
    Frame buy = new Frame("0xa1", "buy(uint256)", 74_000, false, List.of(transfer));
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      trace(sdk.meshspan(), buy);
    }
  }

  static void trace(Meshspan meshspan, Frame frame) {
    try (var call = meshspan.contract().contractCall(frame.to(), frame.function())) {
      call.gasUsed(frame.gasUsed());
      call.outcome(frame.reverted() ? CallOutcome.REVERTED : CallOutcome.SUCCESS);
      frame.calls().forEach(inner -> trace(meshspan, inner));
    }
  }
}
