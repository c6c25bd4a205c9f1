package io.meshspan.mesh.topology;

/**
 * The name of a node, for example {@code node-1}.
 *
 * @param number 1 or more
 */
public record NodeId(int number) implements Comparable<NodeId> {
  private static final String PREFIX = "node-";

  public NodeId {
    if (number < 1) {
      throw new IllegalArgumentException("a node's number must be 1 or more, got " + number);
    }
  }

  /**
   * Parses a name.
   *
   * @throws IllegalArgumentException if it is not like {@code node-1}
   */
  public static NodeId parse(String name) {
    if (name.matches(PREFIX + "[1-9][0-9]{0,3}")) {
      return new NodeId(Integer.parseInt(name.substring(PREFIX.length())));
    }
    throw new IllegalArgumentException(
        "a node must be like node-1, node-2, ..., got \"" + name + "\"");
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(number, other.number);
  }

  @Override
  public String toString() {
    return PREFIX + number;
  }
}
