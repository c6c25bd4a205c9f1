package io.meshspan.mesh.link;

import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.transport.Frame;
import io.meshspan.mesh.transport.SendOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Measures the links of a node with probes. {@link #probeAll()} must be called periodically, and
 * {@link #onReply} for each reply. Thread-safe.
 */
public final class LinkMonitor {
  private final BiFunction<NodeId, Frame, SendOutcome> sender;
  private final LongSupplier nanoClock;
  private final long timeoutNanos;
  private final Map<NodeId, LinkEstimator> estimators = new TreeMap<>();
  private final Map<NodeId, LinkClassifier> classifiers = new TreeMap<>();
  private final Map<Long, Sent> pending = new HashMap<>();
  private long lastNumber;

  private record Sent(NodeId neighbour, long atNanos) {}

  /**
   * @param timeout a later reply counts as lost
   * @param nanoClock like {@link System#nanoTime()}
   */
  public LinkMonitor(
      Collection<NodeId> neighbours,
      BiFunction<NodeId, Frame, SendOutcome> sender,
      Duration timeout,
      LongSupplier nanoClock) {
    this.sender = sender;
    this.nanoClock = nanoClock;
    this.timeoutNanos = timeout.toNanos();
    neighbours.forEach(neighbour -> estimators.put(neighbour, new LinkEstimator()));
    neighbours.forEach(neighbour -> classifiers.put(neighbour, new LinkClassifier()));
  }

  /** Sends a probe over each link, and counts old ones as lost. */
  public synchronized void probeAll() {
    long now = nanoClock.getAsLong();
    expire(now - timeoutNanos);
    estimators.forEach((neighbour, link) -> probe(neighbour, link, now));
  }

  private void probe(NodeId neighbour, LinkEstimator link, long now) {
    long number = ++lastNumber;
    pending.put(number, new Sent(neighbour, now));
    switch (sender.apply(neighbour, new Frame.Probe(number))) {
      case ACCEPTED -> classifiers.get(neighbour).connected();
      case QUEUE_FULL -> {
        pending.remove(number);
        link.unanswered();
        classifiers.get(neighbour).unanswered();
      }
      case LINK_DOWN -> {
        pending.values().removeIf(sent -> sent.neighbour().equals(neighbour));
        link.down();
        classifiers.get(neighbour).down();
      }
    }
  }

  private void expire(long deadline) {
    for (Iterator<Sent> i = pending.values().iterator(); i.hasNext(); ) {
      Sent sent = i.next();
      if (sent.atNanos() - deadline < 0) {
        i.remove();
        estimators.get(sent.neighbour()).unanswered();
        classifiers.get(sent.neighbour()).unanswered();
      }
    }
  }

  /**
   * Handles a reply.
   *
   * @return the round-trip time in milliseconds; empty if no probe waits for this reply
   */
  public synchronized OptionalDouble onReply(NodeId neighbour, Frame.ProbeReply reply) {
    Sent sent = pending.get(reply.number());
    if (sent == null || !sent.neighbour().equals(neighbour)) {
      return OptionalDouble.empty();
    }
    pending.remove(reply.number());
    double millis = (nanoClock.getAsLong() - sent.atNanos()) / 1e6;
    estimators.get(neighbour).answered(millis);
    classifiers.get(neighbour).answered(millis);
    return OptionalDouble.of(millis);
  }

  /** The quality of the link to a neighbour; empty before the first reply. */
  public synchronized Optional<LinkQuality> quality(NodeId neighbour) {
    LinkEstimator estimator = estimators.get(neighbour);
    return estimator == null ? Optional.empty() : estimator.quality();
  }

  /**
   * The share of unanswered probes on the current connection, 0 to 1. Until its first probe
   * completes, that of the previous connection if it ended less than four rounds ago; otherwise
   * empty.
   */
  public synchronized OptionalDouble loss(NodeId neighbour) {
    LinkEstimator estimator = estimators.get(neighbour);
    return estimator == null ? OptionalDouble.empty() : estimator.loss();
  }

  /** The status of all links that have had a connection, by neighbour. */
  public synchronized SortedMap<NodeId, LinkStatus> statuses() {
    SortedMap<NodeId, LinkStatus> all = new TreeMap<>();
    classifiers.forEach(
        (node, link) ->
            link.state()
                .ifPresent(
                    state ->
                        all.put(node, new LinkStatus(state, link.latestMillis(), link.loss()))));
    return all;
  }

  /** The quality of all measured links, by neighbour. */
  public synchronized SortedMap<NodeId, LinkQuality> qualities() {
    SortedMap<NodeId, LinkQuality> all = new TreeMap<>();
    estimators.forEach((node, link) -> link.quality().ifPresent(known -> all.put(node, known)));
    return all;
  }
}
