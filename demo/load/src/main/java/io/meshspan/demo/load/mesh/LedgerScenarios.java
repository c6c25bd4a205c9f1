package io.meshspan.demo.load.mesh;

import io.meshspan.api.ledger.BlockCreationSpan;
import io.meshspan.api.ledger.LedgerSpans;
import io.meshspan.api.ledger.MerkleProofSpan;
import io.meshspan.api.ledger.ReceiptPollSpan;
import io.meshspan.api.ledger.StateSyncSpan;
import io.meshspan.api.ledger.TransactionCommitSpan;
import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.api.ledger.TransactionSubmissionSpan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** Transactions, the blocks that contain them, and the transfer of blocks between nodes. */
final class LedgerScenarios extends Scenarios {
  private static final ZipfDistribution<String> TYPES =
      ZipfDistribution.of(
          1.0, List.of("contract_call", "transfer", "setting_change", "membership"));

  private final MeshScenarios mesh;
  private final ContractScenarios contracts;
  private final OpenRequests writes;
  private final OpenRequests transactions = new OpenRequests();
  private long height = 10_482;
  private long nonce;

  LedgerScenarios(
      ScenarioContext context,
      MeshScenarios mesh,
      ContractScenarios contracts,
      OpenRequests writes) {
    super(context);
    this.mesh = mesh;
    this.contracts = contracts;
    this.writes = writes;
  }

  /** A node submits a transaction to the leader, which executes it. */
  void transaction() {
    SimulatedNode leader = context.leader();
    SimulatedNode node = context.peerOf(leader);
    String type = random.oneOf(TYPES);
    LedgerSpans spans = node.meshspan().ledger();
    try (TransactionCommitSpan span = spans.transactionCommit(random.hash(), type)) {
      context.take(node, 250);
      writes.add(span.trace());
      transactions.add(span.trace());
      int calls = type.equals("contract_call") ? random.between(1, 4) : 1;
      mesh.send(
          node,
          leader,
          "transaction",
          receiver -> {
            context.take(receiver, 180);
            contracts.calls(calls, receiver, 2);
          });
      prove(node);
      span.transactionSize(random.around(184)).blockHeight(height + 1);
      span.outcome(
          context.fails(span, SimulatedFailure.REVERTED, type)
              ? TransactionOutcome.REVERTED
              : TransactionOutcome.COMMITTED);
    }
  }

  /** A client sends a transaction over RPC, and polls for its receipt. */
  void submission() {
    SimulatedNode client = context.anyNode();
    String id = random.hash();
    LedgerSpans spans = client.meshspan().ledger();
    try (TransactionSubmissionSpan span = spans.transactionSubmission()) {
      context.travel();
      span.transactionId(id).nonce(++nonce).fee(2e9).outcome(TransactionOutcome.PENDING);
      spans = spans.continuing(span.trace());
    }
    for (int left = random.between(3, 6); left >= 0; left--) {
      try (ReceiptPollSpan poll = spans.receiptPoll(id)) {
        context.travel();
        poll.nonce(nonce).fee(2e9);
        poll.outcome(left > 0 ? TransactionOutcome.PENDING : TransactionOutcome.COMMITTED);
      }
    }
  }

  /** All nodes report the same height. */
  void status() {
    context.atOnce(
        context.nodes(),
        node -> node.meshspan().ledger().ledgerStatus(height).run(span -> context.take(node, 5)));
  }

  /** The leader creates a block, linked to its transactions, and announces it. */
  void block() {
    SimulatedNode leader = context.leader();
    List<TraceContext> contained = transactions.take(random.between(4, 60));
    height++;
    LedgerSpans spans = leader.meshspan().ledger().linkedTo(contained);
    try (BlockCreationSpan span = spans.blockCreation(height)) {
      context.take(leader, 6_000);
      span.blockTransactions(contained.size()).blockSize(512 + 190L * contained.size());
      span.blockHash(random.hash());
      prove(leader);
      if (!context.fails(span, SimulatedFailure.DISK, "blocks/" + height)) {
        mesh.sendToPeers(leader, "block", this::prove);
      }
    }
  }

  /** A node fetches the blocks it lacks. */
  void sync() {
    sync(random.between(2, 25));
  }

  /** A node catches up after a long absence: a large trace. */
  void longSync() {
    sync(random.between(150, 800));
  }

  private void sync(int blocks) {
    SimulatedNode node = context.anyNode();
    SimulatedNode peer = context.peerOf(node);
    long from = height - blocks + 1;
    try (StateSyncSpan request = node.meshspan().ledger().stateSync(from, height)) {
      context.travel();
      LedgerSpans serving = peer.meshspan().ledger().continuing(received(request.trace()));
      try (StateSyncSpan served = serving.as(SpanKind.SERVER).stateSync(from, height)) {
        context.take(peer, 300L * blocks);
        served.syncBlocks(blocks).syncPeer(node.name()).syncSize(8_192L * blocks);
      }
      context.travel();
      for (int i = 0; i < blocks; i++) {
        prove(node);
      }
      request.syncBlocks(blocks).syncPeer(peer.name()).syncSize(8_192L * blocks);
      context.fails(request, SimulatedFailure.CLOSED, peer.name());
    }
  }

  private void prove(SimulatedNode node) {
    try (MerkleProofSpan span = node.meshspan().ledger().merkleProof(random.hash())) {
      context.take(node, 25);
      span.merkleDepth(random.between(3, 6)).merkleValid(true);
    }
  }
}
