package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's ledger.
 *
 * <pre>{@code
 * Ledger ledger = Ledger.open(directory, executor, meshspan);
 * consensus.onEntry(ledger::apply);                       // in the log's order
 * ledger.follow();                                        // after catching up with neighbours
 * CompletableFuture<Receipt> receipt = ledger.receiptOf(transaction.id());
 * consensus.append(new LedgerEntry.Submitted(transaction).encode());
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class Ledger implements BlockImporter, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ledger.class);

  private final Replica replica;
  private final BlockMaker maker;
  private final BlockCutter cutter = new BlockCutter();
  private final Map<Digest, CompletableFuture<Receipt>> receipts = new HashMap<>();
  private final List<BiConsumer<LedgerBlock, Map<Digest, Receipt>>> listeners =
      new CopyOnWriteArrayList<>();
  private final List<Entry> deferred = new ArrayList<>();
  private Chain chain;
  private boolean following;
  private long logStartsAfter = -1;
  private Optional<String> halted = Optional.empty();
  private long oldestPendingNanos;

  private record Entry(long index, Bytes content) {}

  private Ledger(TransactionExecutor executor, Meshspan meshspan) {
    this.replica = new Replica(executor);
    this.maker = new BlockMaker(replica, meshspan);
  }

  /**
   * Opens the ledger and restores its blocks.
   *
   * @param directory holds the blocks
   * @throws IOException if the directory or its files cannot be read or written
   */
  public static Ledger open(Path directory, TransactionExecutor executor, Meshspan meshspan)
      throws IOException {
    Files.createDirectories(directory);
    Ledger ledger = new Ledger(executor, meshspan);
    ledger.chain = Chain.open(directory.resolve("blocks"), ledger.replica.tip());
    ledger.restore();
    return ledger;
  }

  /** Continues from the newest block whose state is available, and executes later blocks again. */
  private synchronized void restore() throws IOException {
    long height = chain.height();
    while (height > 0 && !replica.executor().has(chain.block(height).header().stateRoot())) {
      height--;
    }
    if (height > 0) {
      replica.restore(chain.block(height).header());
    }
    if (height < chain.height()) {
      LOG.info("executing blocks {} to {} again", height + 1, chain.height());
    }
    try {
      while (height < chain.height()) {
        replica.importBlock(chain.block(height + 1));
        height++;
      }
    } catch (InvalidBlockException e) {
      LOG.warn("discarding the stored blocks from {} on: {}", height + 1, e.getMessage());
      chain.truncate(height);
    }
  }

  /**
   * Applies an entry of the log. Ignores entries that are in a block already.
   *
   * @param index index of the entry in the log; calls must be in this order
   */
  public synchronized void apply(long index, Bytes entry) {
    if (index <= replica.tip().lastIndex() || halted.isPresent()) {
      return;
    }
    if (!following) {
      deferred.add(new Entry(index, entry));
      return;
    }
    try {
      apply(index, LedgerEntry.decode(entry));
    } catch (MalformedLedgerException e) {
      LOG.warn("ignoring log entry {}, as every node does: {}", index, e.getMessage());
    } catch (RuntimeException e) {
      // Continuing would make this ledger differ from the others.
      halted = Optional.of("entry " + index + ": " + e);
      LOG.error("the ledger halted at block {}", replica.tip().height(), e);
    }
  }

  private void apply(long index, LedgerEntry entry) {
    if (entry instanceof LedgerEntry.Submitted submitted) {
      Transaction transaction = submitted.transaction();
      if (!cutter.fits(transaction)) {
        makeBlock(Instant.EPOCH);
      }
      if (cutter.isEmpty()) {
        oldestPendingNanos = System.nanoTime();
      }
      cutter.add(index, transaction);
      if (cutter.isFull()) {
        makeBlock(Instant.EPOCH);
      }
    } else if (entry instanceof LedgerEntry.CutBlock cut
        && cut.height() == replica.tip().height() + 1
        && !cutter.isEmpty()) {
      makeBlock(cut.time());
    }
  }

  private void makeBlock(Instant notBefore) {
    BlockCutter.Batch batch = cutter.cut();
    Instant time = batch.time().isBefore(notBefore) ? notBefore : batch.time();
    BlockMaker.Result result = maker.make(batch, time, id -> chain.heightOf(id).isPresent());
    result.block().ifPresent(chain::append);
    result.receipts().forEach(this::complete);
    result.block().ifPresent(block -> notifyListeners(block, result.receipts()));
  }

  private void complete(Digest transactionId, Receipt receipt) {
    CompletableFuture<Receipt> future = receipts.remove(transactionId);
    if (future != null) {
      future.completeAsync(() -> receipt);
    }
  }

  private void notifyListeners(LedgerBlock block, Map<Digest, Receipt> itsReceipts) {
    for (BiConsumer<LedgerBlock, Map<Digest, Receipt>> listener : listeners) {
      try {
        listener.accept(block, itsReceipts);
      } catch (RuntimeException e) {
        LOG.error("a listener failed to handle block {}", block.height(), e);
      }
    }
  }

  /**
   * Starts to make blocks from the log, beginning with the entries that were deferred.
   *
   * @return false if blocks before the start of the log are missing
   */
  public synchronized boolean follow() {
    following = replica.tip().lastIndex() >= logStartsAfter;
    if (following) {
      deferred.forEach(entry -> apply(entry.index(), entry.content()));
      deferred.clear();
    }
    return following;
  }

  /** Returns whether blocks are made from the log. Otherwise they are imported from neighbours. */
  public synchronized boolean isFollowing() {
    return following;
  }

  /**
   * Forces all blocks to disk, so that the log can drop their transactions.
   *
   * @return the last log entry in a block; empty while transactions are pending
   */
  public synchronized OptionalLong syncBlocks() {
    if (!following || !cutter.isEmpty() || halted.isPresent()) {
      return OptionalLong.empty();
    }
    chain.sync();
    return OptionalLong.of(replica.tip().lastIndex());
  }

  /**
   * Reports that the log no longer has the entries up to this one. If their blocks are missing, the
   * ledger must import them before it can follow the log.
   */
  public synchronized void startAfter(long index) {
    logStartsAfter = index;
    if (following && replica.tip().lastIndex() < index) {
      following = false;
      cutter.clear();
    }
  }

  /**
   * Returns the entry that makes a block of the pending transactions, for the leader to append.
   * Empty if none has been pending for this long.
   */
  public synchronized Optional<LedgerEntry> cutBlockAfter(Duration pending, Instant now) {
    return cutter.isEmpty() || System.nanoTime() - oldestPendingNanos < pending.toNanos()
        ? Optional.empty()
        : Optional.of(new LedgerEntry.CutBlock(replica.tip().height() + 1, now));
  }

  @Override
  public synchronized BlockHeader tip() {
    return replica.tip();
  }

  @Override
  public synchronized void importBlock(LedgerBlock block) throws InvalidBlockException {
    if (following) {
      throw new IllegalStateException("a ledger that follows the log does not import blocks");
    }
    replica.importBlock(block);
    chain.append(block);
    notifyListeners(block, Map.of());
  }

  /** Returns a future that completes when the transaction was executed or rejected here. */
  public synchronized CompletableFuture<Receipt> receiptOf(Digest transactionId) {
    return receipts.computeIfAbsent(transactionId, id -> new CompletableFuture<>());
  }

  /** Drops the future of {@link #receiptOf}. */
  public synchronized void forget(Digest transactionId) {
    receipts.remove(transactionId);
  }

  /**
   * Adds a listener for new blocks and the receipts of their transactions. Imported blocks have no
   * receipts. Listeners run in the order of the blocks, on the thread that made them, and must not
   * block.
   */
  public void addListener(BiConsumer<LedgerBlock, Map<Digest, Receipt>> listener) {
    listeners.add(listener);
  }

  /** Returns the block at a height from 1 on, if the chain has it. */
  public synchronized Optional<LedgerBlock> block(long height) {
    return height < 1 || height > chain.height()
        ? Optional.empty()
        : Optional.of(chain.block(height));
  }

  /** Returns the block that contains a recent transaction. */
  public synchronized Optional<LedgerBlock> blockOf(Digest transactionId) {
    return chain.heightOf(transactionId).flatMap(this::block);
  }

  /** Returns the error that halted the ledger, if any. */
  public synchronized Optional<String> halted() {
    return halted;
  }

  /** Returns a replica at an earlier height; empty if that state is no longer available. */
  synchronized Optional<Replica> replicaAt(long height) {
    Replica earlier = new Replica(replica.executor());
    if (height > 0) {
      Optional<LedgerBlock> block = block(height);
      if (block.isEmpty() || !replica.executor().has(block.get().header().stateRoot())) {
        return Optional.empty();
      }
      earlier.restore(block.get().header());
    }
    return Optional.of(earlier);
  }

  @Override
  public synchronized void close() throws IOException {
    halted = Optional.of("closed");
    chain.close();
    replica.executor().close();
  }
}
