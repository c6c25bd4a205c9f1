package io.meshspan.mesh.link;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.LinkChangeSpan;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import io.meshspan.mesh.topology.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Records a span when the state of a link changes. Not thread-safe. */
public final class LinkChangeSpans {
  /** Repeats a fault for a backend that has restarted: every half minute. */
  private static final int REPEAT_ROUNDS = 60;

  private final Meshspan meshspan;
  private final Function<NodeId, LinkReason> whyDown;
  private final Map<NodeId, Reported> reported = new HashMap<>();
  private long rounds;

  private record Reported(LinkState state, Optional<LinkReason> reason) {}

  public LinkChangeSpans(Meshspan meshspan, Function<NodeId, LinkReason> whyDown) {
    this.meshspan = meshspan;
    this.whyDown = whyDown;
  }

  /** To be called after each round of probes. */
  public void record(Map<NodeId, LinkStatus> links) {
    boolean isDue = ++rounds % REPEAT_ROUNDS == 0;
    links.forEach(
        (peer, link) -> {
          boolean isDown = link.state() == LinkState.DOWN;
          Reported now =
              new Reported(
                  link.state(), isDown ? Optional.of(whyDown.apply(peer)) : Optional.empty());
          if (!now.equals(reported.put(peer, now)) || (isDue && link.state() != LinkState.UP)) {
            try (LinkChangeSpan span = meshspan.mesh().linkChange(peer.toString(), link.state())) {
              now.reason().ifPresent(span::linkReason);
              if (!isDown) {
                span.linkRoundTripTime(link.rttMillis() / 1e3).linkLoss(link.loss());
              }
            }
          }
        });
  }
}
