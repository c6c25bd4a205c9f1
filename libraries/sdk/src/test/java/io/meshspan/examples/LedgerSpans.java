package io.meshspan.examples;

import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.Span;
import java.util.ArrayList;
import java.util.List;

public final class LedgerSpans {
  record Transaction(String id, TraceContext trace) {}

  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      // The submitter puts the context of its request into the transaction.
      Span request = sdk.openTelemetry().getTracer("wallet").spanBuilder("pay").startSpan();
      List<Transaction> pending = List.of(new Transaction("tx-1", TraceContext.of(request)));
      request.end();

      // Each node executes the transactions and makes a block of them.
      var ledger = sdk.meshspan().ledger();
      long height = 1;
      List<TraceContext> commits = new ArrayList<>();
      for (Transaction each : pending) {
        try (var commit =
            ledger.continuing(each.trace()).transactionCommit(each.id(), "transfer")) {
          commit.blockHeight(height).outcome(TransactionOutcome.COMMITTED);
          commits.add(commit.trace());
        }
      }
      try (var block = ledger.root().linkedTo(commits).blockCreation(height)) {
        block.blockTransactions(commits.size()).blockHash("5c504ed4").blockFinal(true);
      }
    }
  }
}
