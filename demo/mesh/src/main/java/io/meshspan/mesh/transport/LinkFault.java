package io.meshspan.mesh.transport;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A fault to inject into one end of a link.
 *
 * @param delay added to each frame
 * @param loss share of frames that are dropped, 0 to 1
 * @param isCut whether the link is down
 */
public record LinkFault(Duration delay, double loss, boolean isCut) {
  public static final LinkFault NONE = new LinkFault(Duration.ZERO, 0, false);

  public LinkFault {
    requireNonNull(delay, "delay");
    if (delay.isNegative() || !(loss >= 0 && loss <= 1)) {
      throw new IllegalArgumentException("invalid fault: delay " + delay + ", loss " + loss);
    }
  }
}
