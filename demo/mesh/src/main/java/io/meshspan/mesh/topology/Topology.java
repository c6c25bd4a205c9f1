package io.meshspan.mesh.topology;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The nodes and links of the mesh. Sparse on purpose: most messages need several hops. Immutable.
 */
public record Topology(List<NodeId> nodes, SortedSet<MeshLink> links) {
  public Topology {
    nodes = List.copyOf(nodes);
    links = Collections.unmodifiableSortedSet(new TreeSet<>(links));
  }

  /**
   * A ring, with a chord from the second to the fourth node if there are at least five. Any one
   * node or link may fail.
   *
   * @param size 3 or more
   */
  public static Topology ringWithChord(int size) {
    if (size < 3) {
      throw new IllegalArgumentException("a ring needs at least 3 nodes, got " + size);
    }
    List<NodeId> nodes = IntStream.rangeClosed(1, size).mapToObj(NodeId::new).toList();
    SortedSet<MeshLink> links = new TreeSet<>();
    for (int i = 0; i < size; i++) {
      links.add(MeshLink.between(nodes.get(i), nodes.get((i + 1) % size)));
    }
    if (size >= 5) {
      links.add(new MeshLink(nodes.get(1), nodes.get(3)));
    }
    return new Topology(nodes, links);
  }

  public MeshLink closingLink() {
    return new MeshLink(nodes.get(0), nodes.get(nodes.size() - 1));
  }

  public List<NodeId> neighboursOf(NodeId node) {
    return links.stream()
        .filter(link -> link.touches(node))
        .map(link -> link.otherEnd(node))
        .toList();
  }
}
