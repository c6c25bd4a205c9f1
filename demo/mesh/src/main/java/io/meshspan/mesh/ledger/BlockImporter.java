package io.meshspan.mesh.ledger;

/** A chain that imports blocks of other nodes. */
interface BlockImporter {
  /** Returns the header of the newest block. */
  BlockHeader tip();

  /**
   * Validates and appends the next block.
   *
   * @throws InvalidBlockException if the block is invalid; the state does not change
   */
  void importBlock(LedgerBlock block) throws InvalidBlockException;
}
