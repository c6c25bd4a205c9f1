package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.util.ArrayList;
import java.util.List;

/** A Merkle tree (RFC 6962 §2.1). Immutable. */
public final class MerkleTree {
  public static final Digest EMPTY_ROOT = Digest.sha256();

  private static final Bytes LEAF = Bytes.of(new byte[] {0});
  private static final Bytes NODE = Bytes.of(new byte[] {1});

  private final List<Digest> leaves;

  private MerkleTree(List<Digest> leaves) {
    this.leaves = leaves;
  }

  public static MerkleTree of(List<Bytes> contents) {
    return new MerkleTree(contents.stream().map(MerkleTree::leafHash).toList());
  }

  static MerkleTree ofTransactions(List<Transaction> transactions) {
    return of(transactions.stream().map(BlockCodec::encode).toList());
  }

  public static Digest leafHash(Bytes content) {
    return Digest.sha256(LEAF, content);
  }

  static Digest nodeHash(Digest left, Digest right) {
    return Digest.sha256(NODE, left.bytes(), right.bytes());
  }

  public Digest root() {
    return root(leaves);
  }

  private static Digest root(List<Digest> leaves) {
    if (leaves.isEmpty()) {
      return EMPTY_ROOT;
    }
    if (leaves.size() == 1) {
      return leaves.get(0);
    }
    int split = split(leaves.size());
    return nodeHash(root(leaves.subList(0, split)), root(leaves.subList(split, leaves.size())));
  }

  /**
   * Returns the proof for a leaf.
   *
   * @param index index of the leaf, from 0
   * @throws IndexOutOfBoundsException if there is no such leaf
   */
  public MerkleProof proof(int index) {
    List<Digest> path = new ArrayList<>();
    collectPath(leaves, index, path);
    return new MerkleProof(leaves.get(index), index, leaves.size(), path);
  }

  private static void collectPath(List<Digest> leaves, int index, List<Digest> path) {
    if (leaves.size() <= 1) {
      return;
    }
    int split = split(leaves.size());
    List<Digest> left = leaves.subList(0, split);
    List<Digest> right = leaves.subList(split, leaves.size());
    if (index < split) {
      collectPath(left, index, path);
      path.add(root(right));
    } else {
      collectPath(right, index - split, path);
      path.add(root(left));
    }
  }

  /** Returns the largest power of two below the size. */
  static int split(int size) {
    return Integer.highestOneBit(size - 1);
  }
}
