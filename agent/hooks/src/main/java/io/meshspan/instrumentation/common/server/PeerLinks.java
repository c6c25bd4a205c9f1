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
  /** A gap between rounds that is longer than this means that this node was paused. */
  private static final long PAUSE_THRESHOLD = 3 * SpanReporter.ROUND;

  /** Timeouts caused by a pause can still arrive for this long after it. */
  private static final long PAUSE_GRACE_PERIOD = 2 * SpanReporter.SECOND;

  private record LinkStatus(LinkState state, LinkReason reason) {}

  private static final class Link {
    final Map<Object, PeerConnection> connections = new ConcurrentHashMap<>();
    LinkStatus reported = new LinkStatus(LinkState.UNUSED, null);
  }

  private final String ownId;
  private final LongSupplier clock;
  private final Map<String, Link> links = new ConcurrentHashMap<>();
  private final Interval repeatInterval = new Interval(10 * SpanReporter.SECOND);
  private long lastRound;
  private long graceEndsAt;

  public PeerLinks(SpanReporter reporter) {
    clock = reporter::nanoTime;
    lastRound = clock.getAsLong();
    graceEndsAt = lastRound;
    ownId = reporter.identity().nodeId();
    reporter.everyRound(this::report);
  }

  /**
   * Returns the connection to a peer for one purpose. It is created on first use.
   *
   * @param purpose any key of low cardinality; connections are never removed
   */
  public PeerConnection connection(String peerId, Object purpose) {
    Link link = links.computeIfAbsent(peerId, any -> new Link());
    PeerConnection existing = link.connections.get(purpose);
    return existing != null
        ? existing
        : link.connections.computeIfAbsent(purpose, any -> new PeerConnection(clock));
  }

  private void report(NodeSpans spans) {
    long now = spans.now();
    if (now - lastRound > PAUSE_THRESHOLD) {
      graceEndsAt = now + PAUSE_GRACE_PERIOD;
    }
    lastRound = now;
    boolean isRepeatDue = repeatInterval.isDue(now);
    links.forEach(
        (peerId, link) -> {
          if (now - graceEndsAt < 0) {
            link.connections.values().forEach(each -> each.discardTimeouts(now));
            return;
          }
          LinkStatus status = statusOf(link, now);
          boolean shouldReport =
              !status.equals(link.reported) || (isRepeatDue && status.state() == LinkState.DOWN);
          if (shouldReport && !peerId.equals(ownId)) {
            LinkChangeSpan span =
                spans.mesh(now).linkChange(spans.identity().nameOf(peerId), status.state());
            spans.end(status.reason() == null ? span : span.linkReason(status.reason()), now);
          }
          link.reported = status;
        });
  }

  private static LinkStatus statusOf(Link link, long now) {
    boolean isInUse = false;
    boolean works = false;
    LinkReason reason = null;
    for (PeerConnection connection : link.connections.values()) {
      isInUse |= connection.isInUse(now);
      works |= connection.hasAnsweredSince(now - PeerConnection.TIMEOUT);
      PeerConnection.Fault fault = connection.fault(now);
      // Any other reason is more specific than a timeout.
      if (fault != null
          && (reason == null || reason == LinkReason.TIMED_OUT)
          && !isDisproved(link, fault)) {
        reason = fault.reason();
      }
    }
    if (reason != null) {
      return new LinkStatus(LinkState.DOWN, reason);
    }
    if (!isInUse) {
      return new LinkStatus(LinkState.UNUSED, null);
    }
    return works ? new LinkStatus(LinkState.UP, null) : link.reported;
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
