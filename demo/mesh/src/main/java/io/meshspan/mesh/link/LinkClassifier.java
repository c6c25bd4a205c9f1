package io.meshspan.mesh.link;

import io.meshspan.api.mesh.LinkState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Derives the state of one link from its latest probes. Not thread-safe. */
final class LinkClassifier {
  /** A connection that is only reopened is not down. */
  private static final int ROUNDS_UNTIL_DOWN = 3;

  private static final int PROBES = 8;
  private static final int LOST_UNTIL_LOSSY = 3;

  /** A busy machine delays some probes; a slow link delays all. */
  private static final int REPLIES_UNTIL_SLOW = 4;

  private static final int MIN_USUAL = 10;
  private static final int MAX_USUAL = 240;
  private static final double MIN_EXCESS_MILLIS = 60;

  private final Deque<Double> usualMillis = new ArrayDeque<>();
  private double latestMillis;
  private int lostBits;
  private int slowReplies;
  private int roundsDown;
  private LinkState state; // null before the first connection

  void answered(double millis) {
    latestMillis = millis;
    if (isSlow(millis)) {
      slowReplies++;
    } else {
      slowReplies = 0;
      usualMillis.addLast(millis);
      if (usualMillis.size() > MAX_USUAL) {
        usualMillis.removeFirst();
      }
    }
    completed(0);
  }

  private boolean isSlow(double millis) {
    if (usualMillis.size() < MIN_USUAL || millis < MIN_EXCESS_MILLIS) {
      return false;
    }
    double high = usualMillis.stream().sorted().toList().get(usualMillis.size() * 9 / 10);
    return millis > 2 * high + MIN_EXCESS_MILLIS;
  }

  void unanswered() {
    completed(1);
  }

  private void completed(int lost) {
    lostBits = (lostBits << 1 | lost) & ((1 << PROBES) - 1);
    if (Integer.bitCount(lostBits) >= (state == LinkState.LOSSY ? 1 : LOST_UNTIL_LOSSY)) {
      state = LinkState.LOSSY;
    } else if (lost == 0) {
      state = slowReplies >= REPLIES_UNTIL_SLOW ? LinkState.SLOW : LinkState.UP;
    }
  }

  /** Records a round without a connection. */
  void down() {
    if (++roundsDown >= ROUNDS_UNTIL_DOWN && state != null) {
      state = LinkState.DOWN;
      lostBits = 0;
      slowReplies = 0;
    }
  }

  /** Records a round with a connection. */
  void connected() {
    roundsDown = 0;
  }

  Optional<LinkState> state() {
    return Optional.ofNullable(state);
  }

  double latestMillis() {
    return latestMillis;
  }

  double loss() {
    return Integer.bitCount(lostBits) / (double) PROBES;
  }
}
