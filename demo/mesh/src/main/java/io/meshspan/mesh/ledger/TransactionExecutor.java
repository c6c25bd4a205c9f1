package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Digest;
import java.util.function.Consumer;

/**
 * Executes transactions. Must be deterministic: the same transactions in the same block lead from
 * the same state to the same state on every node.
 */
public interface TransactionExecutor extends AutoCloseable {
  /** Returns the root of the initial state. */
  Digest genesis();

  /** Returns whether the state with this root is available. */
  boolean has(Digest stateRoot);

  /**
   * Begins to execute a block.
   *
   * @param stateRoot the available state before the block
   * @param meshspan records spans of the execution
   */
  Run begin(Digest stateRoot, BlockContext block, Meshspan meshspan);

  @Override
  void close();

  /** The execution of one block, by one thread. */
  interface Run {
    /** Executes the next transaction. A rejected one does not change the state. */
    Receipt execute(Transaction transaction);

    /** Also names the sender, if transactions have one. */
    default Receipt execute(Transaction transaction, Consumer<String> sender) {
      return execute(transaction);
    }

    /** Stores the resulting state and returns its root. */
    Digest seal();
  }
}
