package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.mesh.LinkChangeSpan;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import io.meshspan.instrumentation.common.server.NodeSpans;

/**
 * The link to one peer. It is down if nothing arrives while the node waits for an answer. A link
 * that works is never reported, since links grow with the square of the nodes.
 */
final class DirectLink {
  private static final long TIMEOUT = 2 * SECOND;
  private static final long UNUSED_AFTER = 5 * SECOND;
  private static final long REPEAT_EVERY = 10 * SECOND;

  /** A healthy peer may drop a request, and does not answer the last message of a gossip round. */
  private static final int MIN_UNANSWERED = 3;

  private PeerReading.Traffic atLastAnswer; // null before the first round
  private boolean isWaiting;
  private long changedAt;
  private LinkState state = LinkState.UNUSED;
  private LinkReason reason;
  private boolean isReportedDown;
  private long reportedAt;

  void update(PeerReading.Traffic traffic, int unansweredRequests, long now) {
    if (atLastAnswer == null || traffic.received() != atLastAnswer.received()) {
      state = LinkState.UP;
      restart(traffic, now);
      return;
    }
    boolean waitsForGossip =
        traffic.countsGossip()
            && traffic.sentUrgent() - atLastAnswer.sentUrgent() >= MIN_UNANSWERED;
    boolean waitsForAnswers =
        traffic.countsAnswers()
            && unansweredRequests > 0
            && traffic.sent() - atLastAnswer.sent() >= MIN_UNANSWERED;
    boolean waits = traffic.isConnecting() || waitsForGossip || waitsForAnswers;
    boolean isClosed = traffic.isConnecting() && !traffic.hasInboundConnection();
    if (waits != isWaiting) {
      isWaiting = waits;
      changedAt = now;
    } else if (!waits && now - changedAt >= UNUSED_AFTER) {
      state = LinkState.UNUSED;
    } else if (waits && !isDown() && (isClosed || now - changedAt >= TIMEOUT)) {
      state = LinkState.DOWN;
      reason = isClosed ? LinkReason.CLOSED : LinkReason.TIMED_OUT;
    }
  }

  /** Discards the wait so far, as after a pause of this node. */
  void restart(PeerReading.Traffic traffic, long now) {
    atLastAnswer = traffic;
    isWaiting = false;
    changedAt = now;
  }

  /** Records that no answer is expected, because one of the two nodes has stopped. */
  void release() {
    state = LinkState.UNUSED;
    atLastAnswer = null;
  }

  boolean isDown() {
    return state == LinkState.DOWN;
  }

  boolean hasChanged() {
    return isDown() != isReportedDown;
  }

  boolean isRepeatDue(long now) {
    return isDown() && now - reportedAt >= REPEAT_EVERY;
  }

  void report(NodeSpans spans, String peerName) {
    LinkChangeSpan span = spans.mesh(spans.now()).linkChange(peerName, state);
    spans.end(isDown() ? span.linkReason(reason) : span, spans.now());
    isReportedDown = isDown();
    reportedAt = spans.now();
  }
}
