package io.meshspan.instrumentation.common.server;

import io.meshspan.api.mesh.LinkChangeSpan;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Reports {@code mesh.link_change} from this node's connections. The link to a peer is down if a
 * connection fails and no other one works. Thread-safe.
 */
public final class PeerLinks {
  /** A round that comes this late means that this node stood still. */
  private static final long STOOD_STILL = 3 * Reporter.ROUND;

  /** Timeouts that began during a standstill still come in for this long. */
  private static final long SETTLING = 2 * Reporter.SECOND;

  private record View(LinkState state, LinkReason reason) {}

  private static final class Link {
    final Map<Object, PeerConnection> connections = new ConcurrentHashMap<>();
    View reported = new View(LinkState.UNUSED, null);
  }

  private final long ownId;
  private final LongSupplier clock;
  private final Map<Long, Link> links = new ConcurrentHashMap<>();
  private final Interval repetition = new Interval(10 * Reporter.SECOND);
  private long lastRound;
  private long settledAt;

  public PeerLinks(Reporter reporter) {
    this(reporter, System::nanoTime);
  }

  PeerLinks(Reporter reporter, LongSupplier clock) {
    this.clock = clock;
    lastRound = clock.getAsLong();
    settledAt = lastRound;
    ownId = reporter.identity().nodeId();
    reporter.everyRound(this::report);
  }

  /**
   * The connection of one purpose to a peer, created at first use.
   *
   * @param purpose any key, of which there are few
   */
  public PeerConnection connection(long peerId, Object purpose) {
    Link link = links.computeIfAbsent(peerId, any -> new Link());
    PeerConnection known = link.connections.get(purpose);
    return known != null
        ? known
        : link.connections.computeIfAbsent(purpose, any -> new PeerConnection(clock));
  }

  private void report(NodeSpans spans) {
    long now = spans.now();
    if (now - lastRound > STOOD_STILL) {
      settledAt = now + SETTLING;
    }
    lastRound = now;
    boolean isRepeated = repetition.isDue(now);
    links.forEach(
        (peerId, link) -> {
          if (now - settledAt < 0) {
            link.connections.values().forEach(each -> each.forgiveTimeouts(now));
            return;
          }
          View view = viewOf(link, now);
          boolean isNews =
              !view.equals(link.reported) || (isRepeated && view.state() == LinkState.DOWN);
          if (isNews && peerId != ownId) {
            LinkChangeSpan span =
                spans.mesh(now).linkChange(spans.identity().nameOf(peerId), view.state());
            spans.end(view.reason() == null ? span : span.linkReason(view.reason()), now);
          }
          link.reported = view;
        });
  }

  private static View viewOf(Link link, long now) {
    boolean isInUse = false;
    boolean works = false;
    LinkReason reason = null;
    for (PeerConnection connection : link.connections.values()) {
      isInUse |= connection.isInUse(now);
      works |= connection.hasAnsweredSince(now - PeerConnection.TIMEOUT);
      PeerConnection.Fault fault = connection.fault(now);
      // A refusal says more than a timeout.
      if (fault != null
          && (reason == null || reason == LinkReason.TIMED_OUT)
          && !isDisproved(link, fault)) {
        reason = fault.reason();
      }
    }
    if (reason != null) {
      return new View(LinkState.DOWN, reason);
    }
    if (!isInUse) {
      return new View(LinkState.UNUSED, null);
    }
    return works ? new View(LinkState.UP, null) : link.reported;
  }

  private static boolean isDisproved(Link link, PeerConnection.Fault fault) {
    for (PeerConnection connection : link.connections.values()) {
      if (connection.hasAnsweredSince(fault.disprovedAfter())) {
        return true;
      }
    }
    return false;
  }
}
