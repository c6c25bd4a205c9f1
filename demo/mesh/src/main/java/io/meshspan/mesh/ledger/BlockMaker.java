package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ledger.BlockCreationSpan;
import io.meshspan.api.ledger.TransactionCommitSpan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Digest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Executes transactions, each in the trace that submitted it, and makes blocks of them. Not
 * thread-safe.
 */
final class BlockMaker {
  private final Replica replica;
  private final Meshspan meshspan;
  private final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);

  BlockMaker(Replica replica, Meshspan meshspan) {
    this.replica = replica;
    this.meshspan = meshspan;
  }

  /**
   * An executed batch.
   *
   * @param block empty if every transaction was rejected
   * @param receipts of all transactions, including rejected ones
   */
  record Result(Optional<LedgerBlock> block, Map<Digest, Receipt> receipts) {}

  Result make(BlockCutter.Batch batch, Instant cutAt, Predicate<Digest> isInChain) {
    BlockHeader parent = replica.tip();
    Instant time = cutAt.isBefore(parent.time()) ? parent.time() : cutAt;
    BlockContext context = new BlockContext(parent.height() + 1, time, parent.hash());
    Instant began = Instant.now();
    Map<Digest, Receipt> receipts = new LinkedHashMap<>();
    List<Transaction> included = new ArrayList<>();
    List<TraceContext> traces = new ArrayList<>();
    Set<Digest> ids = new HashSet<>();
    TransactionExecutor.Run run = replica.executor().begin(parent.stateRoot(), context, meshspan);
    for (Transaction transaction : batch.transactions()) {
      Digest id = transaction.id();
      boolean isDuplicate = isInChain.test(id) || ids.contains(id);
      TransactionCommitSpan span = span(transaction, context);
      TraceContext trace = span.trace();
      Receipt receipt =
          span.call(
              current ->
                  record(
                      current,
                      isDuplicate
                          ? Receipt.rejected("the transaction is already in a block")
                          : run.execute(transaction, current::transactionSender)));
      receipts.putIfAbsent(id, receipt);
      if (!receipt.isRejected()) {
        included.add(transaction);
        traces.add(trace);
        ids.add(id);
      }
    }
    if (included.isEmpty()) {
      return new Result(Optional.empty(), receipts);
    }
    try (BlockCreationSpan span = blockSpan(context, began, traces)) {
      long gas = receipts.values().stream().mapToLong(Receipt::gasUsed).sum();
      LedgerBlock block = replica.append(included, context, batch.lastIndex(), gas, run.seal());
      span.blockTransactions(included.size())
          .blockSize(BlockCodec.encode(block).size())
          .blockHash(block.hash().toString())
          .blockFinal(true);
      return new Result(Optional.of(block), receipts);
    }
  }

  private TransactionCommitSpan span(Transaction transaction, BlockContext context) {
    return meshspan
        .ledger()
        .continuing(transaction.trace())
        .transactionCommit(transaction.id().toString(), transaction.type().wireName())
        .transactionSize(BlockCodec.encode(transaction).size())
        .transactionReplayed(transaction.submittedAt().isBefore(startedAt))
        .blockHeight(context.height());
  }

  private static Receipt record(TransactionCommitSpan span, Receipt receipt) {
    span.outcome(receipt.outcome());
    if (!receipt.isCommitted()) {
      span.failed(receipt.reason());
    }
    return receipt;
  }

  /** A block has many causes, so its span has links instead of a parent. */
  private BlockCreationSpan blockSpan(
      BlockContext context, Instant began, List<TraceContext> transactions) {
    return meshspan
        .ledger()
        .root()
        .startedAt(began)
        .linkedTo(transactions)
        .blockCreation(context.height());
  }
}
