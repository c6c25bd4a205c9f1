package io.meshspan.demo.load.mesh;

import io.meshspan.api.contract.CallOutcome;
import io.meshspan.api.contract.ContractCallSpan;
import io.meshspan.api.contract.ContractDeploymentSpan;
import io.meshspan.api.contract.ContractSpans;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** Smart contracts: nested calls and the gas they use. */
final class ContractScenarios extends Scenarios {
  private static final int MAX_DEPTH = 6;
  private static final List<String> NAMES =
      List.of("MeshGovernor", "BandwidthToken", "RelayRegistry", "StakeVault", "PriceFeed");
  private static final ZipfDistribution<String> FUNCTIONS =
      ZipfDistribution.of(
          1.2,
          List.of(
              "transfer(address,uint256)",
              "balanceOf(address)",
              "approve(address,uint256)",
              "swap(uint256,uint256,address)",
              "report(bytes32,uint64)",
              "stake(uint256)",
              "claim(uint256)",
              "vote(uint256,uint8)",
              "register(bytes32,address)",
              "slash(address,uint256)"));

  private final ZipfDistribution<String> addresses;
  private final RareValueSchedule outOfGas;

  ContractScenarios(ScenarioContext context, RandomSource values, RareValueSchedule outOfGas) {
    super(context);
    this.addresses = ZipfDistribution.of(1.1, values.addresses(200));
    this.outOfGas = outOfGas;
  }

  /** A remote call, executed by the server. */
  void rpc() {
    SimulatedNode client = context.anyNode();
    SimulatedNode server = context.peerOf(client);
    try (ContractCallSpan span = start(client.meshspan().contract().as(SpanKind.CLIENT))) {
      context.travel();
      long gas = 21_000 + calls(random.between(2, 5), server, 2);
      context.travel();
      span.gasUsed(gas).gasLimit(2 * gas).value("0").outcome(CallOutcome.SUCCESS);
      context.fails(span, SimulatedFailure.TIMED_OUT, server.name());
    }
  }

  /** A payment to hundreds of accounts: a large trace. */
  void payout() {
    SimulatedNode node = context.leader();
    try (ContractCallSpan span =
        node.meshspan()
            .contract()
            .contractCall(random.oneOf(addresses), "payout(address[],uint256[])")) {
      long gas = 21_000 + calls(random.between(150, 700), node, MAX_DEPTH);
      span.gasUsed(gas).gasLimit(16_777_216).value("0").outcome(CallOutcome.SUCCESS);
    }
  }

  /** A deployment, followed by the calls that set the contract up. */
  void deployment() {
    SimulatedNode node = context.anyNode();
    String name = random.oneOf(NAMES);
    try (ContractDeploymentSpan span = node.meshspan().contract().contractDeployment(name)) {
      context.take(node, 3_000);
      long size = random.around(3_100);
      long gas = 32_000 + 200 * size + calls(random.between(4, 9), node, MAX_DEPTH - 1);
      span.bytecodeSize(size).address(random.oneOf(addresses)).gasUsed(gas);
      context.fails(span, SimulatedFailure.REVERTED, "constructor");
    }
  }

  /** Executes that many calls at this depth. Returns the gas used, nested calls included. */
  long calls(int count, SimulatedNode node, int depth) {
    long gas = 0;
    for (int i = 0; i < count; i++) {
      gas += call(node, depth);
    }
    return gas;
  }

  private long call(SimulatedNode node, int depth) {
    try (ContractCallSpan span = start(node.meshspan().contract())) {
      context.take(node, 45);
      long gas = random.around(24_000);
      if (depth < MAX_DEPTH) {
        gas += calls(random.between(0, 2), node, depth + 1);
      }
      end(span, gas);
      return gas;
    }
  }

  private ContractCallSpan start(ContractSpans spans) {
    return spans.contractCall(random.oneOf(addresses), random.oneOf(FUNCTIONS));
  }

  private void end(ContractCallSpan span, long gas) {
    if (outOfGas.isDue()) {
      span.gasUsed(gas).gasLimit(gas).value("0").outcome(CallOutcome.OUT_OF_GAS);
      span.failed("out of gas");
      return;
    }
    span.gasUsed(gas).gasLimit(gas + random.around(9_000));
    span.value(random.happens(0.8) ? "0" : random.around(40) + "000000000000000");
    boolean isReverted = context.fails(span, SimulatedFailure.REVERTED, "insufficient balance");
    span.outcome(isReverted ? CallOutcome.REVERTED : CallOutcome.SUCCESS);
  }
}
