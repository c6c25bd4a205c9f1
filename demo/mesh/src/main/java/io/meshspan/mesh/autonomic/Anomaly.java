package io.meshspan.mesh.autonomic;

import java.util.Locale;

/**
 * How far a component is from its normal state.
 *
 * @param subject the component, peer, link or call
 * @param score 1 or more is an anomaly
 * @param why the reading and its limit
 */
record Anomaly(Kind kind, String subject, double score, String why) {
  boolean isSignificant() {
    return score >= 1;
  }

  enum Kind {
    PEER_LOST,
    LINK_DOWN,
    LINK_RTT,
    LINK_LOSS,
    LEADER_LOST,
    COMMIT_LAG,
    LEADER_LAG,
    EXCLUDED,
    SVID_EXPIRING,
    CALL_REVERTED,
    CALL_OUT_OF_GAS,
    CALL_REFUSED,
    MODEL_LOSS;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
