package io.meshspan.mesh.gossip;

import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The quality of a link as one node measured it: an entry of the shared map.
 *
 * @param reporter the node that measured
 * @param neighbour the other end
 */
record LinkReport(NodeId reporter, NodeId neighbour, LinkQuality quality) {
  /** For example {@code node-1>node-2}. */
  String key() {
    return reporter + ">" + neighbour;
  }

  /** Round-trip time and jitter in milliseconds, and loss, separated by spaces. */
  String value() {
    return quality.rttMillis() + " " + quality.jitterMillis() + " " + quality.loss();
  }

  /** Parses an entry; empty if it is malformed, since other nodes write to the map too. */
  static Optional<LinkReport> parse(String key, String value) {
    String[] ends = key.split(">", -1);
    String[] figures = value.split(" ", -1);
    if (ends.length != 2 || figures.length != 3) {
      return Optional.empty();
    }
    try {
      LinkQuality quality =
          new LinkQuality(
              Double.parseDouble(figures[0]),
              Double.parseDouble(figures[1]),
              Double.parseDouble(figures[2]));
      return Optional.of(new LinkReport(NodeId.parse(ends[0]), NodeId.parse(ends[1]), quality));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Combines the reports of both ends of each link. The worse value counts, since a message and its
   * reply use both directions.
   */
  static Map<MeshLink, LinkQuality> combine(Collection<LinkReport> reports) {
    Map<MeshLink, LinkQuality> links = new TreeMap<>();
    for (LinkReport report : reports) {
      if (!report.reporter().equals(report.neighbour())) {
        MeshLink link = MeshLink.between(report.reporter(), report.neighbour());
        links.merge(link, report.quality(), LinkReport::worse);
      }
    }
    return Map.copyOf(links);
  }

  private static LinkQuality worse(LinkQuality one, LinkQuality other) {
    return new LinkQuality(
        Math.max(one.rttMillis(), other.rttMillis()),
        Math.max(one.jitterMillis(), other.jitterMillis()),
        Math.max(one.loss(), other.loss()));
  }
}
