package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.server.Reporter;

/**
 * The state of the link to one other server, derived from what each round observes.
 *
 * <p>Two servers have up to two connections. The quorum connection carries the log and pings; a
 * live server closes it whenever it gives up its role. The election connection is idle, and stays
 * open for as long as both processes live. So silence on the first is a timeout, and only the end
 * of both is a closed link. Not thread-safe.
 */
final class Link {
  /** A round that comes later counts as this long: this server stood still, not its peer. */
  private static final long MAX_ROUND = 3 * Reporter.ROUND / 2;

  /** A follower finds a new leader within a round, but is still a witness of the old one's end. */
  private static final long WITNESS = 3 * Reporter.SECOND;

  /** An election between servers that hear each other ends sooner, if they are a majority. */
  private static final long LONG_ELECTION = 3 * Reporter.SECOND;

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
   * @param patienceNanos how long the peer may stay silent; {@link #UNLIMITED} if it owes nothing
   */
  record Quorum(boolean hasReceived, long patienceNanos) {
    static final long UNLIMITED = Long.MAX_VALUE;
  }

  /** What the election connection shows. */
  enum Election {
    ABSENT,
    /** There is none, but this server may have closed it itself. */
    UNKNOWN,
    IDLE,
    /** A vote has arrived since the last round. */
    ACTIVE
  }

  /** What this server wants of a peer to which it has no quorum connection. */
  enum Need {
    NOTHING,
    /** It is in an election. */
    VOTE,
    /** It leads, or it is joining a leader. */
    CONNECTION
  }

  private State state = State.UNUSED;
  private boolean wasReached;
  private long silence;
  private long sinceConnected = WITNESS;
  private long sinceVote;
  private int roundsAbsent;

  State state() {
    return state;
  }

  /** A round with a quorum connection. */
  void connected(Quorum quorum, long elapsedNanos) {
    boolean isNew = sinceConnected > 0;
    wasReached = true;
    sinceConnected = 0;
    sinceVote = 0;
    roundsAbsent = 0;
    if (isNew || quorum.hasReceived()) {
      silence = 0;
      state = State.UP;
    } else if (quorum.patienceNanos() != Quorum.UNLIMITED) {
      silence += Math.min(elapsedNanos, MAX_ROUND);
      state = silence >= quorum.patienceNanos() ? State.TIMED_OUT : state;
    }
  }

  /** A round without a quorum connection. */
  void disconnected(Need need, Election election, long elapsedNanos) {
    long elapsed = Math.min(elapsedNanos, MAX_ROUND);
    wasReached |= election == Election.IDLE || election == Election.ACTIVE;
    sinceConnected = Math.min(WITNESS, sinceConnected + elapsed);
    roundsAbsent =
        election == Election.ABSENT ? Math.min(ROUNDS_WITHOUT_CONNECTION, roundsAbsent + 1) : 0;
    boolean hasVoted = need == Need.VOTE && (sinceVote > 0 || election == Election.ACTIVE);
    sinceVote = hasVoted && state == State.TIMED_OUT ? sinceVote + elapsed : 0;
    state = need == Need.NOTHING && sinceConnected == WITNESS ? State.UNUSED : next(election);
  }

  private State next(Election election) {
    if (state == State.TIMED_OUT) {
      // Votes may pass where the log does not, so a vote alone does not end a timeout.
      return sinceVote >= LONG_ELECTION ? State.UNUSED : state;
    }
    if (election == Election.ABSENT) {
      return wasReached && roundsAbsent == ROUNDS_WITHOUT_CONNECTION ? State.CLOSED : state;
    }
    // A proxy in front of a dead server accepts connections too.
    return state == State.CLOSED && election != Election.ACTIVE ? state : State.UNUSED;
  }
}
