package io.meshspan.diagnosis.node;

/** The state of a node. {@link Lifecycle} has the transitions. */
public enum NodeState {
  /** Its process is young, so that its behaviour does not count yet. */
  STARTING,
  RUNNING,
  /** It sends no spans, and nothing suggests that it should. */
  IDLE,
  /** It sends no spans, while its peers go on. */
  SUSPECTED,
  /** It sends no spans, and others fail to reach it. */
  DOWN,
  /** It has announced its stop, or is a replica that was scaled down. */
  LEFT;

  /** Whether this state is a fault. */
  public boolean isMissing() {
    return this == SUSPECTED || this == DOWN;
  }
}
