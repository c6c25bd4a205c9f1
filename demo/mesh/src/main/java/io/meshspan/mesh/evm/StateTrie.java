package io.meshspan.mesh.evm;

import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.web3j.crypto.Hash;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.rlp.RlpType;

/**
 * A Merkle Patricia trie (Yellow Paper, appendix D) with 32-byte hashes as keys. Immutable; changed
 * tries share unchanged nodes and their hashes.
 */
final class StateTrie<V> {
  private static final int KEY_NIBBLES = 64;
  private static final int HASH_SIZE = 32;
  private static final RlpString NOTHING = RlpString.create(new byte[0]);

  private final Node<V> top;
  private final Function<V, byte[]> encoding;

  private StateTrie(Node<V> top, Function<V, byte[]> encoding) {
    this.top = top;
    this.encoding = encoding;
  }

  /**
   * @param encoding returns the bytes of a value that are hashed
   */
  static <V> StateTrie<V> empty(Function<V, byte[]> encoding) {
    return new StateTrie<>(null, encoding);
  }

  /** Returns the value of a key, or null. */
  V get(byte[] key) {
    Node<V> node = top;
    while (node != null && node.children != null) {
      node = node.children[nibble(key, node.to)];
    }
    return node != null && Arrays.equals(node.key, key) ? node.value : null;
  }

  /** Returns a trie with a changed value; null removes the key. */
  StateTrie<V> with(byte[] key, V value) {
    Node<V> changed = value == null ? remove(top, key) : put(top, key, 0, value);
    return changed == top ? this : new StateTrie<>(changed, encoding);
  }

  void forEach(BiConsumer<byte[], V> action) {
    forEach(top, action);
  }

  private static <V> void forEach(Node<V> node, BiConsumer<byte[], V> action) {
    if (node == null) {
      return;
    }
    if (node.children == null) {
      action.accept(node.key, node.value);
      return;
    }
    for (Node<V> child : node.children) {
      forEach(child, action);
    }
  }

  /** Returns the root hash. */
  byte[] root() {
    return Hash.sha3(RlpEncoder.encode(top == null ? NOTHING : top.encode(encoding)));
  }

  /**
   * A leaf, or a branch with its extension. Its path is the nibbles {@code from} (inclusive) to
   * {@code to} (exclusive) of {@code key}, which is its own key or that of any leaf below.
   */
  private static final class Node<V> {
    private final byte[] key;
    private final int from;
    private final int to;
    private final V value;
    private final Node<V>[] children;
    private RlpType reference; // benign race: every thread computes the same value

    private Node(byte[] key, int from, int to, V value, Node<V>[] children) {
      this.key = key;
      this.from = from;
      this.to = to;
      this.value = value;
      this.children = children;
    }

    static <V> Node<V> leaf(byte[] key, int from, V value) {
      return new Node<>(key, from, KEY_NIBBLES, value, null);
    }

    Node<V> startingAt(int nibble) {
      return new Node<>(key, nibble, to, value, children);
    }

    Node<V> with(Node<V>[] changed) {
      return new Node<>(key, from, to, null, changed);
    }

    RlpType encode(Function<V, byte[]> encoding) {
      if (children == null) {
        return new RlpList(path(true), RlpString.create(encoding.apply(value)));
      }
      RlpType[] items = new RlpType[children.length + 1];
      Arrays.fill(items, NOTHING);
      for (int i = 0; i < children.length; i++) {
        if (children[i] != null) {
          items[i] = children[i].reference(encoding);
        }
      }
      RlpList branch = new RlpList(items);
      return from == to ? branch : new RlpList(path(false), referenceTo(branch));
    }

    private RlpType reference(Function<V, byte[]> encoding) {
      if (reference == null) {
        reference = referenceTo(encode(encoding));
      }
      return reference;
    }

    /** A node that is shorter than a hash is embedded. */
    private static RlpType referenceTo(RlpType node) {
      byte[] encoded = RlpEncoder.encode(node);
      return encoded.length < HASH_SIZE ? node : RlpString.create(Hash.sha3(encoded));
    }

    /** Returns the path in hex-prefix encoding (appendix C). */
    private RlpString path(boolean isLeaf) {
      int length = to - from;
      byte[] packed = new byte[length / 2 + 1];
      int odd = length % 2;
      packed[0] = (byte) ((isLeaf ? 0x20 : 0) | (odd == 1 ? 0x10 | nibble(key, from) : 0));
      for (int i = odd; i < length; i += 2) {
        packed[i / 2 + 1] = (byte) (nibble(key, from + i) << 4 | nibble(key, from + i + 1));
      }
      return RlpString.create(packed);
    }
  }

  private static <V> Node<V> put(Node<V> node, byte[] key, int from, V value) {
    if (node == null) {
      return Node.leaf(key, from, value);
    }
    int common = from;
    while (common < node.to && nibble(key, common) == nibble(node.key, common)) {
      common++;
    }
    if (common < node.to) {
      Node<V>[] children = noChildren();
      children[nibble(node.key, common)] = node.startingAt(common + 1);
      children[nibble(key, common)] = Node.leaf(key, common + 1, value);
      return new Node<>(key, from, common, null, children);
    }
    if (node.children == null) {
      return Node.leaf(key, from, value);
    }
    Node<V>[] children = node.children.clone();
    int at = nibble(key, common);
    children[at] = put(children[at], key, common + 1, value);
    return node.with(children);
  }

  private static <V> Node<V> remove(Node<V> node, byte[] key) {
    if (node == null || node.children == null) {
      return node != null && Arrays.equals(node.key, key) ? null : node;
    }
    int at = nibble(key, node.to);
    Node<V> changed = remove(node.children[at], key);
    if (changed == node.children[at]) {
      return node;
    }
    Node<V>[] children = node.children.clone();
    children[at] = changed;
    Node<V> only = null;
    for (Node<V> child : children) {
      if (child != null && only != null) {
        return node.with(children);
      }
      only = child == null ? only : child;
    }
    return only.startingAt(node.from);
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java has no arrays of generic types
  private static <V> Node<V>[] noChildren() {
    return new Node[16];
  }

  private static int nibble(byte[] key, int index) {
    return key[index / 2] >> (index % 2 == 0 ? 4 : 0) & 0x0f;
  }
}
