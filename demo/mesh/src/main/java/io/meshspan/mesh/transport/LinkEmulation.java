package io.meshspan.mesh.transport;

import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.Topology;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Delays frames as real links would, since loopback has nearly no delay. Only the transport knows
 * these values; nodes have to measure them.
 *
 * @param delays by link; other links have no delay
 */
public record LinkEmulation(Map<MeshLink, LinkDelay> delays) {
  /** The length of an emulated day. */
  public static final Duration DAY = Duration.ofSeconds(40);

  private static final double MOST_LATE = 0.05;

  public LinkEmulation {
    delays = Map.copyOf(delays);
  }

  /**
   * Links of 2 to 6 ms that get up to 50 % slower in busy hours, and a link that closes the ring:
   * the shortest way in quiet hours, the longest in busy ones.
   *
   * @param seed decides each link's busy hour, slowdown and noise
   */
  public static LinkEmulation withBusyClosingLink(Topology topology, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Map<MeshLink, LinkDelay> delays = new TreeMap<>();
    for (MeshLink link : topology.links()) {
      double late = random.nextDouble(-MOST_LATE, MOST_LATE);
      double busy = random.nextDouble(1.2, 1.5);
      long noise = random.nextLong();
      Duration quiet = Duration.ofMillis(2 + (link.low().number() * 3 + link.high().number()) % 5);
      Duration busiest = Duration.ofNanos(Math.round(quiet.toNanos() * busy));
      if (link.equals(topology.closingLink())) {
        quiet = Duration.ofMillis(5);
        busiest = Duration.ofMillis(30);
      }
      delays.put(link, new DailyDelayPattern(quiet, busiest, DAY, late, noise));
    }
    return new LinkEmulation(delays);
  }

  LinkDelay delayOf(MeshLink link) {
    return delays.getOrDefault(link, LinkDelay.steady(Duration.ZERO));
  }
}
