package io.meshspan.mesh.topology;

/**
 * A bidirectional link between two neighbours. The lower node comes first, so that each link has
 * one name.
 */
public record MeshLink(NodeId low, NodeId high) implements Comparable<MeshLink> {
  public MeshLink {
    if (low.compareTo(high) >= 0) {
      throw new IllegalArgumentException(
          "the lower node must come first, got " + low + ", " + high);
    }
  }

  /** The link between two different nodes, in any order. */
  public static MeshLink between(NodeId one, NodeId other) {
    return one.compareTo(other) < 0 ? new MeshLink(one, other) : new MeshLink(other, one);
  }

  /**
   * Parses the result of {@link #toString()}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static MeshLink parse(String name) {
    String[] ends = name.split("--", -1);
    if (ends.length != 2) {
      throw new IllegalArgumentException(
          "a link must be like node-1--node-2, got \"" + name + "\"");
    }
    return new MeshLink(NodeId.parse(ends[0]), NodeId.parse(ends[1]));
  }

  public boolean touches(NodeId node) {
    return low.equals(node) || high.equals(node);
  }

  public NodeId otherEnd(NodeId node) {
    return low.equals(node) ? high : low;
  }

  @Override
  public int compareTo(MeshLink other) {
    int byLow = low.compareTo(other.low);
    return byLow != 0 ? byLow : high.compareTo(other.high);
  }

  @Override
  public String toString() {
    return low + "--" + high;
  }
}
