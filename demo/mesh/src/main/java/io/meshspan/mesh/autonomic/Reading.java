package io.meshspan.mesh.autonomic;

/**
 * The value of one sensor.
 *
 * @param subject the component, peer, link or call
 * @param value in the quantity's unit
 */
public record Reading(Quantity quantity, String subject, double value) {
  public enum Quantity {
    /** 1 if the peer is reachable, otherwise 0. */
    PEER_REACHABLE,
    /** 1 if the link has a connection, otherwise 0. */
    LINK_UP,
    /** Smoothed round-trip time of a link in milliseconds. */
    LINK_RTT,
    /** Share of unanswered probes on a link, 0 to 1. */
    LINK_LOSS,
    /** 1 if the Raft group has a known leader, otherwise 0. */
    LEADER_KNOWN,
    /** Number of committed entries that this node, a follower, has not applied. */
    APPLY_LAG,
    /** The same for a leader, where it delays writes. */
    LEADER_LAG,
    /** 1 if the other nodes have removed this one as dead. */
    EXCLUDED,
    /** Seconds until the certificate expires; negative afterwards. */
    SVID_EXPIRY,
    /** Number of transactions with this call that the contract reverted since the last reading. */
    CALL_REVERTED,
    /** Number of transactions with this call that ran out of gas since the last reading. */
    CALL_OUT_OF_GAS,
    /** For a suspended call: 1 if the contract would accept it now, otherwise 0. */
    CALL_ACCEPTED,
    /** Loss of the model divided by that of the moving average, on the same held-out examples. */
    MODEL_LOSS
  }
}
