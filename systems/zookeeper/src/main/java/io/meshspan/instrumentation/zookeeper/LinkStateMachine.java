package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.SpanReporter;

/**
 * The state of the link to one other server, updated in each round.
 *
 * <p>Two servers have up to two connections. The quorum connection carries the log and pings; a
 * live server closes it whenever it gives up its role. The election connection is idle, and stays
 * open for as long as both processes live. So silence on the quorum connection is a timeout, and
 * the link is closed only when both connections are gone. Not thread-safe.
 */
final class LinkStateMachine {
  /** A longer gap between rounds is capped, because this server was paused, not its peer. */
  private static final long MAX_ROUND = 3 * SpanReporter.ROUND / 2;

  /**
   * How long a link is still watched after its quorum connection ends. A follower can find a new
   * leader within a round, and must still report that the old one is gone.
   */
  private static final long WATCH_AFTER_DISCONNECT = 3 * SpanReporter.SECOND;

  /** An election ends sooner than this if a majority of servers can reach each other. */
  private static final long LONG_ELECTION = 3 * SpanReporter.SECOND;

  /** ZooKeeper replaces election connections, so one round without one says nothing. */
  private static final int ROUNDS_WITHOUT_CONNECTION = 2;

  enum State {
    UNUSED,
    UP,
    CLOSED,
    TIMED_OUT;

    boolean isDown() {
      return this == CLOSED || this == TIMED_OUT;
    }
  }

  /**
   * An open quorum connection.
   *
   * @param hasReceived whether a packet has arrived since the last round
   * @param timeoutNanos how long the peer may stay silent; {@link #NO_TIMEOUT} if no packet is
   *     expected
   */
  record QuorumConnection(boolean hasReceived, long timeoutNanos) {
    static final long NO_TIMEOUT = Long.MAX_VALUE;
  }

  /** The state of the election connection. */
  enum ElectionConnection {
    ABSENT,
    /** There is none, but this server may have closed it itself. */
    UNKNOWN,
    IDLE,
    /** A vote has arrived since the last round. */
    ACTIVE
  }

  /** What this server needs from a peer to which it has no quorum connection. */
  enum Need {
    NOTHING,
    /** This server is in an election. */
    VOTE,
    /** This server leads, or is joining a leader. */
    CONNECTION
  }

  private State state = State.UNUSED;
  private boolean wasReached;
  private long silence;
  private long sinceConnected = WATCH_AFTER_DISCONNECT;
  private long sinceVote;
  private int roundsAbsent;

  State state() {
    return state;
  }

  /** Updates the state for a round with a quorum connection. */
  void connected(QuorumConnection quorum, long elapsedNanos) {
    boolean isNew = sinceConnected > 0;
    wasReached = true;
    sinceConnected = 0;
    sinceVote = 0;
    roundsAbsent = 0;
    if (isNew || quorum.hasReceived()) {
      silence = 0;
      state = State.UP;
    } else if (quorum.timeoutNanos() != QuorumConnection.NO_TIMEOUT) {
      silence += Math.min(elapsedNanos, MAX_ROUND);
      state = silence >= quorum.timeoutNanos() ? State.TIMED_OUT : state;
    }
  }

  /** Updates the state for a round without a quorum connection. */
  void disconnected(Need need, ElectionConnection election, long elapsedNanos) {
    long elapsed = Math.min(elapsedNanos, MAX_ROUND);
    wasReached |= election == ElectionConnection.IDLE || election == ElectionConnection.ACTIVE;
    sinceConnected = Math.min(WATCH_AFTER_DISCONNECT, sinceConnected + elapsed);
    roundsAbsent =
        election == ElectionConnection.ABSENT
            ? Math.min(ROUNDS_WITHOUT_CONNECTION, roundsAbsent + 1)
            : 0;
    boolean hasVoted =
        need == Need.VOTE && (sinceVote > 0 || election == ElectionConnection.ACTIVE);
    sinceVote = hasVoted && state == State.TIMED_OUT ? sinceVote + elapsed : 0;
    state =
        need == Need.NOTHING && sinceConnected == WATCH_AFTER_DISCONNECT
            ? State.UNUSED
            : next(election);
  }

  private State next(ElectionConnection election) {
    if (state == State.TIMED_OUT) {
      // The election port may be reachable while the quorum port is not, so one vote does not end a
      // timeout.
      return sinceVote >= LONG_ELECTION ? State.UNUSED : state;
    }
    if (election == ElectionConnection.ABSENT) {
      return wasReached && roundsAbsent == ROUNDS_WITHOUT_CONNECTION ? State.CLOSED : state;
    }
    // A proxy in front of a dead server accepts connections too.
    return state == State.CLOSED && election != ElectionConnection.ACTIVE ? state : State.UNUSED;
  }
}
