package io.meshspan.mesh.routing;

import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The cost of each link. Immutable.
 *
 * @param links measured quality; other links have an unknown cost
 * @param lossWeight weight of loss relative to delay, 0 or more; 1 results in the expected time
 *     until one transmission succeeds (like ETT; Draves et al., MobiCom 2004)
 */
public record LinkCosts(Map<MeshLink, LinkQuality> links, double lossWeight) {
  /** The cost of a link that has not been measured: usable, but not preferred. */
  static final double UNKNOWN = 100;

  /** Half of loopback's noise, so that fewer hops win between otherwise equal routes. */
  private static final double PER_HOP = 0.05;

  public LinkCosts {
    links = Map.copyOf(links);
    if (!(lossWeight >= 0)) {
      throw new IllegalArgumentException("lossWeight must be 0 or more, got " + lossWeight);
    }
  }

  boolean knows(MeshLink link) {
    return links.containsKey(link);
  }

  /** The expected time of a transmission in milliseconds; empty if the link must not be used. */
  public OptionalDouble of(MeshLink link) {
    LinkQuality quality = links.get(link);
    if (quality == null) {
      return OptionalDouble.of(UNKNOWN);
    }
    if (!quality.isUsable()) {
      return OptionalDouble.empty();
    }
    double repeats = quality.expectedTransmissions() - 1;
    return OptionalDouble.of(PER_HOP + quality.rttMillis() * (1 + lossWeight * repeats));
  }
}
