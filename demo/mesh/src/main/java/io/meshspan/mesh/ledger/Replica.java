package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Digest;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;

/** A state and the block that led to it. Validates imported blocks fully. Not thread-safe. */
final class Replica implements BlockImporter {
  private static final Meshspan UNTRACED = Meshspan.of(OpenTelemetry.noop());

  private final TransactionExecutor executor;
  private BlockHeader tip;

  Replica(TransactionExecutor executor) {
    this.executor = executor;
    this.tip = BlockHeader.first(executor.genesis());
  }

  @Override
  public BlockHeader tip() {
    return tip;
  }

  TransactionExecutor executor() {
    return executor;
  }

  /** Continues from a block that this node executed before and whose state is available. */
  void restore(BlockHeader header) {
    tip = header;
  }

  /** Executes the block without spans, as the nodes that made it recorded them. */
  @Override
  public void importBlock(LedgerBlock block) throws InvalidBlockException {
    validate(block);
    BlockHeader header = block.header();
    BlockContext context = new BlockContext(header.height(), header.time(), header.parent());
    TransactionExecutor.Run run = executor.begin(tip.stateRoot(), context, UNTRACED);
    long gas = 0;
    for (Transaction transaction : block.transactions()) {
      Receipt receipt = run.execute(transaction);
      if (receipt.isRejected()) {
        throw invalid(header, "contains an invalid transaction: " + receipt.reason());
      }
      gas += receipt.gasUsed();
    }
    if (gas != header.gasUsed()) {
      throw invalid(header, "used " + gas + " gas, not " + header.gasUsed());
    }
    Digest stateRoot = run.seal();
    if (!stateRoot.equals(header.stateRoot())) {
      throw invalid(header, "leads to state " + stateRoot + ", not " + header.stateRoot());
    }
    tip = header;
  }

  private void validate(LedgerBlock block) throws InvalidBlockException {
    BlockHeader header = block.header();
    if (header.height() != tip.height() + 1) {
      throw invalid(header, "does not follow block " + tip.height());
    }
    if (!header.parent().equals(tip.hash())) {
      throw invalid(header, "has another parent than block " + tip.height());
    }
    if (header.time().isBefore(tip.time()) || header.lastIndex() <= tip.lastIndex()) {
      throw invalid(header, "is older than its parent");
    }
    Digest root = MerkleTree.ofTransactions(block.transactions()).root();
    if (!root.equals(header.transactionsRoot())) {
      throw invalid(header, "has transactions that differ from its Merkle root");
    }
  }

  private static InvalidBlockException invalid(BlockHeader header, String reason) {
    return new InvalidBlockException("block " + header.height() + " " + reason);
  }

  /** Appends a block of transactions that this node executed. */
  LedgerBlock append(
      List<Transaction> transactions, BlockContext context, long lastIndex, long gas, Digest root) {
    tip =
        new BlockHeader(
            context.height(),
            context.parent(),
            context.time(),
            lastIndex,
            MerkleTree.ofTransactions(transactions).root(),
            root,
            gas);
    return new LedgerBlock(tip, transactions);
  }
}
