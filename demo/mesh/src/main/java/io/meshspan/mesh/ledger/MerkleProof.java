package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Digest;
import java.util.List;

/**
 * A proof that a Merkle tree contains a leaf (RFC 6962 §2.1.1).
 *
 * @param leaf hash of the leaf
 * @param index index of the leaf, from 0
 * @param size number of leaves in the tree
 * @param path hashes of the siblings, from the leaf up
 */
public record MerkleProof(Digest leaf, int index, int size, List<Digest> path) {
  public MerkleProof {
    if (index < 0 || index >= size) {
      throw new IllegalArgumentException("a tree of " + size + " leaves has none at " + index);
    }
    path = List.copyOf(path);
  }

  /** Returns whether the proof is valid for this root (RFC 9162 §2.1.3.2). */
  public boolean leadsTo(Digest root) {
    int node = index;
    int last = size - 1;
    Digest hash = leaf;
    for (Digest sibling : path) {
      if (last == 0) {
        return false;
      }
      if (node % 2 == 1 || node == last) {
        hash = MerkleTree.nodeHash(sibling, hash);
        while (node % 2 == 0 && node != 0) {
          node /= 2;
          last /= 2;
        }
      } else {
        hash = MerkleTree.nodeHash(hash, sibling);
      }
      node /= 2;
      last /= 2;
    }
    return last == 0 && hash.equals(root);
  }
}
