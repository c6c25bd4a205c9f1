package io.meshspan.mesh.dao;

/** A parameter in the contract {@code MeshParameters}, which the members vote on. */
public enum Parameter {
  /** Weight of loss relative to delay in link costs, in thousandths. */
  LOSS_WEIGHT("lossWeightMilli", "setLossWeightMilli", "set_loss_weight"),
  /** Longest round trip of a usable link, in microseconds. */
  RTT_LIMIT("rttLimitMicros", "setRttLimitMicros", "set_rtt_limit");

  private final String getter;
  private final String setter;
  private final String proposalType;

  Parameter(String getter, String setter, String proposalType) {
    this.getter = getter;
    this.setter = setter;
    this.proposalType = proposalType;
  }

  String getter() {
    return getter;
  }

  String setter() {
    return setter;
  }

  /** Returns the proposal type in spans. */
  public String proposalType() {
    return proposalType;
  }
}
