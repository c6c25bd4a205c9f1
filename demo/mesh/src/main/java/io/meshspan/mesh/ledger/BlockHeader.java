package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Digest;
import java.time.Instant;

/**
 * A block header.
 *
 * @param height distance from the first block, which has height 0
 * @param parent hash of the previous block; zeros for the first
 * @param time time of the entry that cut the block, but not before the parent's
 * @param lastIndex log index of the last entry that the block covers
 * @param transactionsRoot Merkle root of the transactions
 * @param stateRoot root of the state after the block
 */
public record BlockHeader(
    long height,
    Digest parent,
    Instant time,
    long lastIndex,
    Digest transactionsRoot,
    Digest stateRoot,
    long gasUsed) {

  /** Returns the header of the first block, which has no transactions. */
  static BlockHeader first(Digest stateRoot) {
    return new BlockHeader(0, Digest.ZERO, Instant.EPOCH, -1, MerkleTree.EMPTY_ROOT, stateRoot, 0);
  }

  /** Returns whether this is the next block after another. */
  boolean follows(BlockHeader other) {
    return height == other.height + 1 && parent.equals(other.hash());
  }

  public Digest hash() {
    return Digest.sha256(BlockCodec.encode(this));
  }
}
