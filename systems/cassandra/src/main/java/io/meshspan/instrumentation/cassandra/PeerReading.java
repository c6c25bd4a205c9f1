package io.meshspan.instrumentation.cassandra;

/**
 * What the node knows about one peer in one round. Durations are in nanoseconds, and counters only
 * grow while the peer keeps its address.
 *
 * @param wasMarkedDown whether that happened since the previous round; the peer may be up again
 * @param isLocal whether the peer is in the node's data centre
 * @param clockLead how far the peer's clock is ahead at least, going by its gossip in this round
 */
record PeerReading(
    String id,
    Status status,
    boolean wasMarkedDown,
    boolean isLocal,
    Traffic traffic,
    Waits waits,
    Hints hints,
    long clockLead) {
  /** The peer's status in gossip. */
  enum Status {
    ALIVE,
    NOT_ALIVE,
    SHUT_DOWN
  }

  /**
   * Messages that were exchanged directly. Heartbeats also travel through other nodes, and so hide
   * a cut link.
   *
   * @param sentUrgent the part of {@code sent} that is gossip, or as urgent
   * @param isConnecting whether messages wait for a connection
   * @param countsGossip whether {@code received} includes the peer's connection for gossip.
   *     Cassandra drops the counters of open connections when it evicts a peer, which may return.
   * @param countsAnswers the same for the connection that carries the answers to requests
   */
  record Traffic(
      long received,
      long sent,
      long sentUrgent,
      long timeouts,
      boolean isConnecting,
      boolean hasInboundConnection,
      boolean countsGossip,
      boolean countsAnswers) {}

  /** The reads and writes that the peer has not answered yet. */
  record Waits(int count, long longest) {
    static final Waits NONE = new Waits(0, 0);

    Waits plus(Waits other) {
      return new Waits(count + other.count, Math.max(longest, other.longest));
    }
  }

  /** {@code age} is 0 if the node keeps no hints for the peer. */
  record Hints(long created, long age, long window) {
    static final Hints NONE = new Hints(0, 0, 0);
  }
}
