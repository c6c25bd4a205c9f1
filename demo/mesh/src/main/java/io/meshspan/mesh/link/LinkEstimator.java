package io.meshspan.mesh.link;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Smooths the probes of one link: round-trip time and jitter as TCP does (RFC 6298 §2, gains 1/8
 * and 1/4), loss as a moving average. Not thread-safe.
 */
final class LinkEstimator {
  private static final double RTT_GAIN = 1.0 / 8;
  private static final double JITTER_GAIN = 1.0 / 4;

  /** A silent link is unusable after 4 probes, and usable again after 2 replies. */
  private static final double LOSS_GAIN = 1.0 / 4;

  /** Two seconds of probes, enough for a neighbour to replace a lossy connection. */
  private static final int RECONNECT_ROUNDS = 4;

  private boolean measured;
  private boolean down;
  private double rttMillis;
  private double jitterMillis;
  private double loss;

  /**
   * The loss on the last connection with a completed probe. It is kept for a few rounds after the
   * connection ends: when the neighbour closes a lossy connection, this node can still see why.
   */
  private double connectionLoss;

  private boolean hasCompletedProbe;
  private int roundsDown;

  void answered(double millis) {
    if (down) {
      down = false;
      measured = false;
      loss = 0; // loss without a connection says nothing about the new one
    }
    if (measured) {
      jitterMillis += JITTER_GAIN * (Math.abs(rttMillis - millis) - jitterMillis);
      rttMillis += RTT_GAIN * (millis - rttMillis);
    } else {
      measured = true;
      rttMillis = millis;
      jitterMillis = millis / 2;
    }
    loss -= LOSS_GAIN * loss;
    recordProbe(0);
  }

  void unanswered() {
    loss += LOSS_GAIN * (1 - loss);
    recordProbe(1);
  }

  private void recordProbe(double lost) {
    if (roundsDown > 0) {
      roundsDown = 0;
      connectionLoss = 0;
    }
    connectionLoss += LOSS_GAIN * (lost - connectionLoss);
    hasCompletedProbe = true;
  }

  /** Records a round without a connection. */
  void down() {
    down = true;
    loss = 1;
    if (++roundsDown > RECONNECT_ROUNDS) {
      connectionLoss = 0;
      hasCompletedProbe = false;
    }
  }

  /** Empty before the first completed probe, and after some time without a connection. */
  OptionalDouble loss() {
    return hasCompletedProbe ? OptionalDouble.of(connectionLoss) : OptionalDouble.empty();
  }

  /** Empty before the first reply. */
  Optional<LinkQuality> quality() {
    return measured
        ? Optional.of(new LinkQuality(rttMillis, jitterMillis, Math.min(1, Math.max(0, loss))))
        : Optional.empty();
  }
}
