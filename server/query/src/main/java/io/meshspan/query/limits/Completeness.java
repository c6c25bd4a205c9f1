package io.meshspan.query.limits;

/** Whether a result is complete. */
public enum Completeness {
  COMPLETE,
  /** The limit of results was reached, and there are more. */
  LIMITED,
  /** The time limit was reached; older results may be missing. */
  OUT_OF_TIME
}
