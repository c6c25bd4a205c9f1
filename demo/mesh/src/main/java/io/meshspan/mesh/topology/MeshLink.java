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
